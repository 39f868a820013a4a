import { expect, test } from 'vitest'
import { builtInOf, polyfillsFor } from '../../../server/build/polyfills.ts'

test.each([
  ['rows?.toSorted(byName)', ['es.array.to-sorted']],
  ['new Int32Array(2).toReversed()', ['es.array.to-reversed', 'es.typed-array.to-reversed']],
  ['Map.groupBy(rows, year)', ['es.map.group-by']],
  ['Promise.withResolvers<void>()', ['es.promise.with-resolvers']],
  ['Map.groupBy<number, Row>(rows, year)', ['es.map.group-by']],
  ['ours.isSubsetOf(theirs)', ['es.set.is-subset-of.v2']],
  ['URL.parse(text)', ['web.url.parse']],
  ['url.searchParams.size', ['web.url-search-params.size']],
  [
    'byId.values()\n.map(name).toArray()',
    ['es.iterator.constructor', 'es.iterator.map', 'es.iterator.to-array'],
  ],
  ['Uint8Array.fromHex(text).toBase64()', ['es.uint8-array.from-hex', 'es.uint8-array.to-base64']],
  ['buffer.toBase64(buffer.fromBase64(text))', []],
  ['z.union([Goal, Item])', []],
  ['rows.push(Row.parse(JSON.parse(text)))', []],
  ['Object.keys(rows).map(name); caches.keys().then(drop)', []],
])('%j needs %j', (code, modules) => {
  expect(polyfillsFor(code)).toEqual(modules)
})

test.each([
  ['es.array.to-sorted', ['Array', 'toSorted']],
  ['es.typed-array.with', ['Int8Array', 'with']],
  ['es.json.is-raw-json', ['JSON', 'isRawJSON']],
  ['es.set.union.v2', ['Set', 'union']],
  ['es.regexp.escape', ['RegExp', 'escape']],
  ['es.uint8-array.from-hex', ['Uint8Array', 'fromHex']],
  ['web.url-search-params.size', ['URLSearchParams', 'size']],
])('a browser needs %s if it lacks %j', (module, builtIn) => {
  expect(builtInOf(module)).toEqual(builtIn)
})
