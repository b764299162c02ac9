-- Calls the function `script` with the globals of Redis' Lua 5.1, made from those of Garnet's Lua 5.4.
-- In 5.1 every number is a double, and a whole one is printed without ".0".
local function text(value)
  return type(value) == 'number' and string.format('%.14g', value) or value
end

local function truncate(number)
  return number < 0 and math.ceil(number) or math.floor(number)
end

-- `a .. b` has been rewritten as `a .. join .. b`, which Lua evaluates from the right.
local joined = { __concat = function(left, right) return text(left) .. text(right[1]) end }
local join = setmetatable({}, { __concat = function(_, right) return setmetatable({ right }, joined) end })

local function encode(value)
  local kind = type(value)
  if kind == 'string' then return '$' .. #value .. '\r\n' .. value .. '\r\n' end
  if kind == 'number' then return ':' .. (math.abs(value) < 2 ^ 63 and truncate(value) or '-9223372036854775808') .. '\r\n' end
  if value == true then return ':1\r\n' end
  if kind ~= 'table' then return '$-1\r\n' end
  if type(value.err) == 'string' then return '-' .. value.err:gsub('[\r\n]', ' ') .. '\r\n' end
  if type(value.ok) == 'string' then return '+' .. value.ok:gsub('[\r\n]', ' ') .. '\r\n' end
  local items = {}
  for index, item in ipairs(value) do items[index] = encode(item) end
  return '*' .. #items .. '\r\n' .. table.concat(items)
end

local function decode(reply, at)
  local kind, line, rest = reply:match('(.)(.-)\r\n()', at)
  if kind == '+' then return { ok = line }, rest end
  if kind == '-' then return { err = line }, rest end
  local number = tonumber(line)
  if kind == ':' then return number + 0.0, rest end
  if number < 0 then return false, rest end
  if kind == '$' then return reply:sub(rest, rest + number - 1), rest + number + 2 end
  local items = {}
  for index = 1, number do items[index], rest = decode(reply, rest) end
  return items, rest
end

local function try(...)
  local words = { ... }
  for index = 1, math.max(1, select('#', ...)) do
    if type(words[index]) == 'number' then
      words[index] = string.format('%.17g', words[index])
    elseif type(words[index]) ~= 'string' then
      return { err = 'ERR Lua redis lib command arguments must be strings or integers' }
    end
  end
  return (decode(redis.call('LABCALL', encode(words)), 1))
end

local function call(...)
  local reply = try(...)
  if type(reply) == 'table' and reply.err then error(reply) end
  return reply
end

local function lacks(name)
  return function() call('LAB.LACKS', name) end
end

local function extend(library, members)
  return setmetatable(members, { __index = library })
end

local function caught(ok, first, ...)
  if not ok and type(first) == 'table' and first.err then return false, first.err end
  return ok, first, ...
end

local globals = { _VERSION = 'Lua 5.1', getfenv = lacks('getfenv'), setfenv = lacks('setfenv') }
globals.load, globals.loadstring = lacks('load'), lacks('loadstring')
function globals.tostring(value) return tostring(text(value)) end
function globals.pcall(...) return caught(pcall(...)) end
function globals.tonumber(value, base)
  local number = base and base ~= 10 and tonumber(text(value), base) or tonumber(value)
  return number and number + 0.0 or ({ inf = math.huge, ['+inf'] = math.huge, ['-inf'] = -math.huge })[value]
end

globals.redis = extend(redis, { call = call, pcall = try, set_repl = lacks('redis.set_repl') })
function globals.redis.log() end
function globals.redis.status_reply(status) return { ok = status } end
function globals.redis.error_reply(message) return { err = (message:find(' ') and '' or 'ERR ') .. message:gsub('^-', '') } end
function globals.redis.sha1hex(value) return redis.sha1hex(text(value)) end
function globals.redis.setresp(version)
  if version ~= 2 then call('LAB.LACKS', 'redis.setresp(3)') end
end

globals.table = extend(table, { foreach = lacks('table.foreach'), foreachi = lacks('table.foreachi') })
function globals.table.getn(items) return #items end
function globals.table.concat(items, ...)
  local texts = {}
  for index, item in pairs(items) do texts[index] = text(item) end
  return table.concat(texts, ...)
end

globals.string = extend(string, { gfind = string.gmatch })
for _, name in ipairs({ 'len', 'sub', 'rep', 'find', 'match', 'gmatch', 'byte', 'reverse', 'lower', 'upper' }) do
  globals.string[name] = function(subject, ...) return string[name](text(subject), ...) end
end
getmetatable('').__index = globals.string
function globals.string.gsub(subject, pattern, with, ...) return string.gsub(text(subject), pattern, text(with), ...) end
function globals.string.format(format, ...)
  local values, index = { ... }, 0
  for letter in format:gsub('%%%%', ''):gmatch('%%[^%a]*(%a)') do
    index = index + 1
    if letter:find('[cdioxX]') then
      values[index] = truncate(tonumber(values[index]))
    elseif letter:find('[sq]') then
      values[index] = text(values[index])
    end
  end
  return string.format(format, unpack(values))
end

-- Lua's own generator is native code, which no seed of the simulation reaches.
local seeded = false
globals.math = extend(math, { mod = math.fmod })
function globals.math.randomseed(seed)
  seeded = true
  math.randomseed(truncate(tonumber(seed)))
end
function globals.math.random(...)
  if not seeded then globals.math.randomseed(call('LAB.RANDOM')) end
  return math.random(...)
end

local function numbers(...)
  local values = { ... }
  for index, value in ipairs(values) do values[index] = globals.tonumber(value) or value end
  return unpack(values)
end
function globals.math.max(...) return math.max(numbers(...)) end
function globals.math.min(...) return math.min(numbers(...)) end

-- Lua 5.4 orders the keys of a table differently in each process, and a seed must repeat.
function globals.pairs(items)
  local keys, index = {}, 0
  for key in next, items do keys[#keys + 1] = key end
  table.sort(keys, function(left, right)
    if type(left) ~= type(right) then return type(left) < type(right) end
    return (type(left) == 'number' or type(left) == 'string') and left < right
  end)
  return function()
    repeat index = index + 1 until keys[index] == nil or items[keys[index]] ~= nil
    return keys[index], items[keys[index]]
  end
end

globals.struct = { pack = lacks('struct.pack'), unpack = lacks('struct.unpack'), size = struct.size }

-- Garnet's cjson drops null, and does not escape control characters.
local function null() end
local escapes = { ['\b'] = 'b', ['\f'] = 'f', ['\n'] = 'n', ['\r'] = 'r', ['\t'] = 't', ['"'] = '"', ['/'] = '/', ['\\'] = '\\' }
local function escape(letter) return '\\' .. (escapes[letter] or string.format('u%04x', letter:byte())) end

local function json(value)
  if value == nil or value == null then return 'null' end
  if type(value) == 'string' then return '"' .. value:gsub('[%c"/\\]', escape) .. '"' end
  if type(value) ~= 'table' then return tostring(text(value)) end
  local items, length = {}, 0
  for key in next, value do
    length = length and type(key) == 'number' and key >= 1 and key % 1 == 0 and math.max(length, key)
  end
  if length and length > 0 then
    local count = 0
    for _ in next, value do count = count + 1 end
    if length > math.max(10, 2 * count) then error('Cannot serialise table: excessively sparse array') end
    for index = 1, length do items[index] = json(value[index]) end
    return '[' .. table.concat(items, ',') .. ']'
  end
  for key, item in globals.pairs(value) do items[#items + 1] = json(text(key)) .. ':' .. json(item) end
  return '{' .. table.concat(items, ',') .. '}'
end

local function unmark(value)
  if type(value) == 'table' then
    for key, item in next, value do value[key] = unmark(item) end
  end
  return value == '\1null' and null or value
end

globals.cjson = setmetatable({ encode = json, null = null }, { __index = function(_, name) return lacks('cjson.' .. name) end })
function globals.type(value) return value == null and 'userdata' or type(value) end
function globals.cjson.decode(source)
  local marked = text(source):gsub('\\.', { ['\\"'] = '\\u0022' }):gsub('([^"]*)("?[^"]*"?)', function(plain, quoted)
    return plain:gsub('null', '"\\u0001null"') .. quoted
  end)
  return unmark(cjson.decode(marked))
end

setmetatable(globals, {
  __newindex = function() error('Attempt to modify a readonly table', 2) end,
  __index = function(_, name)
    return _G[name] or error("Script attempted to access nonexistent global variable '" .. name .. "'", 2)
  end,
})

local ok, result = pcall(script, globals, join)
if not ok and type(result) ~= 'table' then
  result = { err = 'ERR ' .. tostring(result) }
  if result.err:find('integer representation') or result.err:find("perform 'n%%") or result.err:find('position out of bounds') then
    result = try('LAB.LACKS', "the lenient numbers of Redis' Lua 5.1")
  end
elseif type(result) == 'table' and (result.map or result.set or result.double) then
  result = try('LAB.LACKS', 'replies with map, set or double')
end
return encode(result)
