// <run-state> is the panel with an algorithm's figures and its rows of state.
import { button, isWide, make, say, update } from "../base/dom.js";
import { FigureTabs } from "../figure/figure.js";
import { treeOf } from "./row-tree.js";
import { groupOf, sequenceOf } from "./rows.js";

/** @typedef {{node: string, life: string, rows: import("./backend.js").Row[]}} Part */

export class RunState extends HTMLElement {
  opener = button("Figure", () => this.want(Boolean(this.hidden)));
  figures = new FigureTabs();
  #rows = make("div", { "class": "groups scroll", "tabindex": 0, "data-empty": "Nothing yet." });
  #widener = button("More figures", () => this.want(true), { class: "widener" });
  #legend = make("p", { class: "hint legend" });
  /** @type {import("./row-tree.js").Items} */
  #remembered = new Map();
  /** @type {import("../figure/pen.js").Figure[]} */
  #extraFigures = [];
  /** @type {boolean | undefined} */
  #isWanted;
  #isNeeded = false;
  #wantsFigures = false;
  #backend;

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.className = "panel";
    this.append(this.#widener, this.figures, this.#rows, this.#legend);
    backend.frames.add(({ about }) => {
      if (about) this.#remembered.clear();
      if (about || backend.isLive) this.#isNeeded = this.#needsPanel();
      this.#show();
    });
  }

  get allFigures() {
    return [...this.#extraFigures, ...this.#backend.scenario?.figures ?? []];
  }

  /** @param {boolean | undefined} isWanted Without a choice, the run decides. */
  want(isWanted) {
    this.#isWanted = isWanted;
    this.#wantsFigures = false;
    this.#show();
  }

  /** Shows the panel of the run that opens next, if that has figures. */
  wantIfIllustrated() {
    this.want(undefined);
    this.#wantsFigures = true;
  }

  /** @param {import("../figure/pen.js").Figure[]} figures They stand before the algorithm's own. */
  showAlso(figures) {
    this.#extraFigures = figures;
    this.#show();
  }

  /** An algorithm that lays out its stage shows its idea there. The others need their figures or rows for that. */
  #needsPanel() {
    const { frame, scenario, isLive } = this.#backend;
    if (!scenario || frame?.isApplication || !(isLive || scenario.figures?.length)) return false;
    return this.#wantsFigures || !scenario.stage || (scenario.stage.layout === "Automatic" && isWide.matches);
  }

  #show() {
    const { frame, scenario } = this.#backend;
    const isShown = this.#isWanted ?? this.#isNeeded;
    const figures = this.allFigures;
    this.hidden = !isShown || !frame || (figures.length === 0 && frame.nodes.length === 0);
    this.opener.hidden = Boolean(frame?.isApplication);
    this.opener.ariaPressed = String(!this.hidden);
    this.#backend.wantFigures(isShown);
    if (this.hidden) return;
    // A panel that nobody has asked for shows its first figure alone.
    this.#widener.hidden = this.#isWanted !== undefined || this.#wantsFigures || this.#backend.isLive || figures.length === 0;
    this.figures.show(figures, frame?.nodes.length ? "State" : undefined);
    this.classList.toggle("program", Boolean(frame?.isProgram));
    say(this.#legend, scenario?.legend);
    const parts = (scenario?.parts ?? []).map(({ node, rows }) => ({ node, rows, life: frame?.nodes.find(({ name }) => name === node)?.life ?? "" }));
    update(this.#rows, parts, () => [...new Set(parts.flatMap(part => part.rows.map(row => row.name)))].map(name => this.#group(name, parts)));
  }

  /** @type {(name: string, parts: Part[]) => Element} */
  #group(name, parts) {
    /** @type {import("./rows.js").NodeRow[]} */
    const all = parts.map(({ node, life, rows }) => ({ node, life, cells: [], ...rows.find(row => row.name === name) }));
    const rows = all.some(row => row.shouldAgree) ? all : all.filter(row => row.name);
    if (rows.some(row => row.cells.some(cell => cell.place))) return treeOf(name, rows, this.#remembered);
    return rows.every(row => row.first !== undefined) ? sequenceOf(name, rows) : groupOf(name, rows);
  }
}

customElements.define("run-state", RunState);
