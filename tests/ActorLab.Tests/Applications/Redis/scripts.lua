-- Each line is one script, which must give the same reply on both servers. KEYS[1] is a key, and ARGV[1] is 7.
redis.call('set', KEYS[1], 10/2) return redis.call('get', KEYS[1])
redis.call('set', KEYS[1], 0.1) return redis.call('get', KEYS[1])
redis.call('set', KEYS[1], 1) return redis.call('pexpire', KEYS[1], 10000/2)
return redis.call('set', KEYS[1], 'a').ok
return redis.call('set', KEYS[1], 'a')
return redis.call('type', KEYS[1])['ok']
return table.getn({1, 2})
return 'a' .. 10/2 .. ':' .. ARGV[1] * 2 .. '..' .. [[..]] .. 2^53 -- it's ..
return {tostring(10/2), tostring(nil), tostring(1e15), tostring(1/3), table.concat({1, 4/2, 'x'}, ',')}
return {string.format('%d %% %s %5.2f', 7/2, 4/2, 1), string.len(10/2), string.sub(100/2, 1, -1), string.rep('a', 4/2)}
return {('%s'):format(tonumber(ARGV[1])), ('%s'):format(4/2), ('%d'):format(7/2)}
return {string.gsub('a', 'a', 4/2), (('a'):gsub('a', 4/2))}
return {1.9, -1.9, true, false, 'x', {2, {}}, nil, 3}
return {tonumber('x') or 0, tonumber('ff', 16), tonumber('1e2'), tonumber(nil) or 0, tonumber(false) or 0, tostring(tonumber('inf'))}
return tonumber('9007199254740993')
return {math.floor(7/2), math.ceil(ARGV[1]/2), math.max(1, ARGV[1]), math.pow(2, 3), math.mod(7, 2), -7 % 3}
return {math.max('10', '9'), math.min('10', '9'), math.floor('2.5'), math.abs('-2')}
return redis.call('get', 'none') == false
return redis.call('hmget', 'none', 'a', 'b')
return redis.status_reply('FINE')
return redis.error_reply('LOCKED by another')
return {err = 'MINE x'}
return type(redis.pcall('lpush', KEYS[1], 1).err)
return redis.call('lpush', KEYS[1], 1)
return {type(select(2, pcall(redis.call, 'lpush', KEYS[1], 1)))}
return redis.call('set', KEYS[1], nil)
return redis.call('set', KEYS[1], '')
return undefined
leaked = 1
error('no')
return (
return #redis.call('time')
return redis.call('publish', 'channel', 1)
return {unpack({1, 2, 3}, 2)}
return {redis.sha1hex('a'), bit.band(7, 4/2), bit.tohex(255)}
return cjson.encode({1, 4/2, 2.5, 'a', true, {a = 1}, {}})
return cjson.encode({'a/b', '<+>', '"\n\1', '\195\169', 1/3, 1700000000000, 1e15})
return cjson.encode({[1] = 1, [3] = 2})
return cjson.decode('{"a":[1,2.5,"null"]}').a
return 'n' .. cjson.decode('{"a":5}').a
return cmsgpack.unpack(cmsgpack.pack({1, 'a', 4/2}))
return cmsgpack.pack(4/2, 'a')
return cjson.encode(cjson.decode([[ [null,{"a":null},"\"null\\",null,false] ]]))
return {cjson.decode('{"a":null}').a == cjson.null, type(cjson.null)}
local sum = 0 for _, item in pairs({1, 2, a = 3, [true] = 4}) do sum = sum + item end return sum
return math.random(1, 1)
return #redis.call('echo', string.rep('a', 300000))
redis.replicate_commands() redis.log(redis.LOG_DEBUG, 'x') return
redis.call('del', 'f') redis.call('incrbyfloat', 'f', '0.1') return redis.call('incrbyfloat', 'f', '0.2')
redis.call('del', 'f') redis.call('hincrbyfloat', 'f', 'a', '0.1') return redis.call('hincrbyfloat', 'f', 'a', '0.2')
redis.call('del', 'f') redis.call('zadd', 'f', '1893456000123456', 'a', '1893456000000000', 'b') return redis.call('zrange', 'f', 0, -1, 'withscores')
