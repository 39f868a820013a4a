import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { arrangeCards, MAX_DRIFT, MORE_HEIGHT } from '../../client/features/comments/beside/arrangeCards.ts'

const cardsAt = (levels: number[], chosen?: number) =>
  levels.map((level, at) => ({
    id: String(at),
    level,
    shortHeight: 62,
    height: at === chosen ? 200 : 62,
    isOpen: at === chosen,
  }))

test('cards stand level or below each other, and make room for the chosen one', () => {
  const levels = [300, 330, 360, 900]
  expect(arrangeCards(cardsAt(levels), null).map(({ top }) => top)).toEqual([300, 370, 440, 900])
  expect(arrangeCards(cardsAt(levels, 1), '1').map(({ top }) => top)).toEqual([260, 330, 538, 900])
})

test('thirty comments on one line are folded, so that the next paragraph’s card is level', () => {
  const shown = arrangeCards(cardsAt([...Array.from({ length: 30 }, () => 100), 360]), null)
  expect(shown.map(({ top, folded }) => [top, folded.length])).toEqual([
    [100, 0],
    [170, 0],
    [240, 27],
    [360, 0],
  ])
})

test('a crowded margin shows the same cards after a new line above them, and after a scroll', () => {
  const cards = cardsAt(Array.from({ length: 400 }, (_, at) => 36 * Math.floor(at / 10)))
  const before = arrangeCards(cards, null)
  const lower = (shown: typeof before) => shown.map(({ id }) => Number(id)).filter((id) => id >= 100)
  const wrapped = cards.map((card, at) => ({ ...card, level: card.level + (at >= 20 ? 36 : 0) }))
  expect(lower(before)).toEqual([120, 160, 200, 240, 280, 320, 360, 361, 362, 363, 364, 365])
  expect(lower(arrangeCards(wrapped, null, before))).toEqual(lower(before))
  expect(lower(arrangeCards(cards.slice(10), null, before))).toEqual(lower(before))
})

const check = (sizes: { level: number; shortHeight: number }[], pick: number): void => {
  const cards = sizes.map((size, at) => ({
    ...size,
    id: String(at),
    isOpen: at === pick,
    height: at === pick ? 400 : size.shortHeight,
  }))
  const before = arrangeCards(
    cards.map((card) => ({ ...card, level: card.level * (1 + (pick % 3)) })),
    null,
  )
  const shown = arrangeCards(cards, String(pick), before)
  expect(shown.flatMap(({ id, folded }) => [id, ...folded]).toSorted()).toEqual(
    cards.map(({ id }) => id).toSorted(),
  )
  const overlapping = shown.filter(
    ({ top, height, folded }, at) =>
      top + height + (folded.length > 0 ? MORE_HEIGHT : 0) > (shown[at + 1]?.top ?? Infinity),
  )
  expect(overlapping).toEqual([])
  expect(shown.find(({ id }) => id === String(pick))?.top).toBe(cards[pick]?.level)
  const drifts = pick < cards.length ? [] : shown.map(({ id, top }) => top - (cards[Number(id)]?.level ?? 0))
  expect(drifts.filter((drift) => drift < 0 || drift > MAX_DRIFT)).toEqual([])
}

test('every card is shown or counted, none overlaps, and none is far from its passage', async () => {
  const card = fc.record({ level: fc.nat(2_000), shortHeight: fc.integer({ min: 50, max: 260 }) })
  await fc.assert(fc.property(fc.array(card, { maxLength: 60, size: 'max' }), fc.nat(60), check), {
    seed: 1,
    numRuns: 500,
  })
})
