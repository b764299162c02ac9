// The engine's thread. It starts .NET from the packs that it is given, and passes requests to the engine in them.
// It is a script, not a module: the sandbox makes it from a blob.

/** .NET's modules build addresses from their own, and a blob's will not do. Nothing is loaded from this one. */
const NOWHERE = JSON.stringify("https://engine.invalid/dotnet.js");

/**
 * Undoes what MetadataColumns.cs has done to a table of an assembly.
 * @param {Uint8Array} file
 * @param {number[]} table
 */
function restoreRows(file, [start, rows, width, deltaColumns]) {
  const columns = file.slice(start, start + rows * width);
  for (let column = 0; column < width; column++) {
    const isDelta = (deltaColumns >> column) & 1;
    let value = 0;
    for (let row = 0; row < rows; row++) {
      value = (columns[column * rows + row] + (isDelta ? value : 0)) & 255;
      file[start + row * width + column] = value;
    }
  }
}

/**
 * @param {Blob} pack
 * @returns {Promise<[string, ArrayBuffer][]>} Its files.
 */
async function unpack(pack) {
  const bytes = await new Response(pack.stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  let end = new Uint8Array(bytes).indexOf(10) + 1;
  /** @type {[string, number, number[][]?][]} */
  const list = JSON.parse(new TextDecoder().decode(bytes.slice(0, end)));
  return list.map(([name, length, tables = []]) => {
    end += length;
    const file = bytes.slice(end - length, end);
    for (const table of tables) restoreRows(new Uint8Array(file), table);
    return [name, file];
  });
}

/**
 * @param {Map<string, ArrayBuffer>} files
 * @param {MessagePort} page
 * @returns {Promise<(request: string) => string>}
 */
async function startEngine(files, page) {
  /** @param {string} name */
  const load = name => {
    const source = new TextDecoder().decode(files.get(name)).replaceAll("import.meta.url", NOWHERE);
    return import(URL.createObjectURL(new Blob([source], { type: "text/javascript" })));
  };
  // .NET refuses to load without crypto.subtle, which a sandbox lacks. It needs it only for a cache that is not in use here.
  if (!crypto.subtle) Object.defineProperty(crypto, "subtle", { value: {} });
  const [loader, runtime, native] = await Promise.all(["dotnet.js", "dotnet.runtime.js", "dotnet.native.js"].map(load));
  const wasm = new Response(files.get("dotnet.native.wasm"), { headers: { "Content-Type": "application/wasm" } });
  const assemblies = [...files].filter(([name]) => name.endsWith(".dll")).map(([name, buffer]) => ({ name, virtualPath: name, buffer }));
  const project = files.has("ActorLab.BrowserPrograms.dll") ? "BrowserPrograms" : "Playground";
  const dotnet = await loader.dotnet.withConfig({
    mainAssemblyName: `ActorLab.${project}`,
    globalizationMode: "invariant",
    debugLevel: 0,
    resources: {
      jsModuleRuntime: [{ name: "dotnet.runtime.js", moduleExports: runtime }],
      jsModuleNative: [{ name: "dotnet.native.js", moduleExports: native }],
      wasmNative: [{ name: "dotnet.native.wasm", pendingDownload: { name: "dotnet.native.wasm", url: "", response: Promise.resolve(wasm) } }],
      coreAssembly: assemblies,
    },
  }).create();
  // .NET has copied the files, but keeps the originals. Transferring them frees those, and only the compiler would read them again.
  if (project !== "Playground") structuredClone(null, { transfer: [...files.values()] });
  dotnet.setModuleImports("worker", {
    /** @param {string} name */
    miss: name => page.postMessage({ misses: name }),
    /** @param {string} progress */
    report: progress => page.postMessage({ progress }),
    /** @param {string} name */
    read(name) {
      const file = files.get(`${name}.dll`);
      if (!file) page.postMessage({ misses: name });
      return new Uint8Array(file ?? new ArrayBuffer(0));
    },
  });
  return (await dotnet.getAssemblyExports(`ActorLab.${project}`)).ActorLab[project].Browser.Ask;
}

addEventListener("message", ({ data: packs, ports: [page] }) => {
  const started = Promise.all(packs.map(unpack)).then(files => startEngine(new Map(files.flat()), page));
  page.onmessage = async ({ data: request }) => {
    try {
      page.postMessage({ answer: (await started)(request) });
    } catch (error) {
      page.postMessage({ crash: String(/** @type {Error} */ (error)?.message ?? error) });
    }
  };
}, { once: true });
