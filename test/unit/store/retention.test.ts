import { expect, test } from 'vitest'
import { applyRetention } from '../../../server/store/history/retention.ts'
import type { StoredVersion } from '../../../server/store/history/versions.ts'

const HOUR = 3_600_000
const DAY = 24 * HOUR
const NOW = Date.UTC(2026, 5, 15, 12)

/** Applies retention to [age in ms, kind, bytes] versions, oldest first. Returns the affected indexes. */
function removedBy(specs: [number, StoredVersion['kind']?, number?][], maxBytes?: number) {
  const versions = specs.map(([age, kind = 'hourly', bytes = 10], index) => ({
    upto: index,
    kind,
    name: null,
    author: null,
    writers: [],
    at: NOW - age,
    bytes,
  }))
  const { deleted, emptied } = applyRetention(versions, NOW, maxBytes)
  return { deleted: [...deleted].toSorted((a, b) => a - b), emptied: [...emptied] }
}

test('[W15] keeps all versions of the last day', () => {
  expect(removedBy([[23 * HOUR], [22.9 * HOUR], [60_000], [0]]).deleted).toEqual([])
})

test('[W15] keeps the last version per hour for a week, then the last per day', () => {
  const week = 2 * DAY
  expect(removedBy([[week], [week - 60_000], [week - 120_000], [week - HOUR]]).deleted).toEqual([0, 1])
  const older = 30 * DAY
  expect(removedBy([[older], [older - HOUR], [older - 2 * HOUR], [older - DAY]]).deleted).toEqual([0, 1])
})

test('[W15] keeps named versions, and a deletion version is not displaced by a later hourly one', () => {
  const older = 30 * DAY
  expect(
    removedBy([
      [older, 'named'],
      [older - 1000, 'deletion'],
      [older - 2000, 'named'],
      [older - 3000, 'hourly'],
      [older - 4000, 'hourly'],
    ]).deleted,
  ).toEqual([3])
})

test('[W15] over the size limit, drops the oldest automatic versions, then empties the oldest named ones', () => {
  const all: Parameters<typeof removedBy>[0] = [
    [5 * HOUR, 'named', 40],
    [4 * HOUR, 'hourly', 40],
    [3 * HOUR, 'named', 40],
    [2 * HOUR, 'deletion', 40],
  ]
  expect(removedBy(all, 160)).toEqual({ deleted: [], emptied: [] })
  expect(removedBy(all, 120)).toEqual({ deleted: [1], emptied: [] })
  expect(removedBy(all, 50)).toEqual({ deleted: [1, 3], emptied: [0] })
})

test('[W15] a day with too many versions is thinned by the hour instead of evicting older ones', () => {
  const before: Parameters<typeof removedBy>[0] = [
    [10 * DAY, 'hourly', 40],
    [9 * DAY, 'deletion', 40],
  ]
  const busy = Array.from({ length: 201 }, (_, n): [number, 'deletion', number] => [
    3 * HOUR - n * 10_000,
    'deletion',
    1,
  ])
  const { deleted } = removedBy([...before, ...busy])
  expect(deleted).not.toContain(0)
  expect(deleted).not.toContain(1)
  expect(deleted).toHaveLength(200)
  expect(removedBy([...before, ...busy.slice(0, 200)]).deleted).toEqual([])
  expect(removedBy([...before, ...busy.slice(0, 200)], 270).deleted).toHaveLength(199)
})
