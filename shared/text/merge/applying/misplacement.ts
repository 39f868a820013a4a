/** Guards on where a change's blocks have landed. */
import { idsOf, sameList } from '../node.ts'
import { type Body, hasId, isHeading, monthsAttribute, sectionOf, sectionIdsOf } from '../outline.ts'
import type { ChangePlace } from '../storedChange.ts'
import type { Guard } from './guard.ts'
import type { TrialPlacement, Trial } from './trial.ts'

/** Whether the section and the block above are both gone, so that the place is a guess. */
function isLost(body: Body, { section, above, unsettled = [] }: ChangePlace): boolean {
  const nearest = above.find((id) => !unsettled.includes(id))
  return nearest !== undefined && !body.some((node) => hasId(node, section ? [section, nearest] : above))
}

/** Whether a moved block has followed its heading away from the blocks that it was to stay beside. */
function leavesNeighbours(before: Body, after: Body, place: ChangePlace): boolean {
  const [id = ''] = place.blocks
  const was = sectionOf(before, id)
  if (was === undefined || was === sectionOf(after, id)) return false
  const beside = [place.above[0], place.below[0]].filter((one) => !place.unsettled?.includes(one ?? ''))
  const sections = after
    .filter((node) => !isHeading(node) && beside.includes(idsOf(node)[0]))
    .map((node) => sectionOf(after, idsOf(node)[0] ?? ''))
  return !place.isSection && sections.length > 0 && sections.every((section) => section === was)
}

/** Whether moved blocks are still on the same side of the neighbour that they were to pass, although that is near. */
function failsToPass({ change, result }: Trial, { place, run }: TrialPlacement): boolean {
  const [first] = run
  if (first === undefined || !hasId(first, change.move) || place.isSection) return false
  const offsetOf = (id: string | undefined, former: readonly string[] = []): number => {
    if (id === undefined || !former.includes(id) || place.unsettled?.includes(id)) return 0
    const node = result.find((one) => hasId(one, [id]))
    const isNear =
      node &&
      monthsAttribute(node) === monthsAttribute(first) &&
      sectionIdsOf(result, [node, first]).length === 1
    return isNear ? result.indexOf(node) - result.indexOf(first) : 0
  }
  return offsetOf(place.below[0], change.after) < 0 || offsetOf(place.above[0], change.before) > 0
}

export const PASSING: Guard<Trial> = {
  name: 'a block that it moves would not pass its neighbour',
  example: {
    base: 'a: Paint walls. | b: Buy chairs. | c: Sell cakes.',
    wanted: 'a: Paint walls. | c: Sell cakes. | b: Buy chairs.',
    current: 'b: Buy chairs. | a: Paint walls. | c: Sell cakes.',
  },
  stops: (trial) => trial.placements.some((placement) => failsToPass(trial, placement)),
}

/** For a change that names no places. */
export const ORDER: Guard<Trial> = {
  name: 'it reorders blocks among which a colleague has put one',
  example: {
    base: 'a: Paint walls. | b: Buy chairs. | c: Sell cakes.',
    wanted: 'c: Sell cakes. | a: Paint walls. | b: Buy chairs.',
    current: 'a: Paint walls. | b: Buy chairs. | d: Plant roses. | c: Sell cakes.',
    isWhole: true,
  },
  stops({ places, merged, result }) {
    const written = result.filter((node) => merged.includes(node))
    return places.length === 0 && !sameList(written, merged)
  },
}

/** For each run of new or moved blocks. `body` is the text before the change. */
export const MISPLACEMENTS: readonly Guard<TrialPlacement & { body: Body }>[] = [
  {
    name: 'what it moves is gone',
    example: {
      base: 'A: Hall | b: Paint walls. | C: Garden | d: Plant roses. | e: Mow grass.',
      wanted: 'C: Garden | d: Plant roses. | e: Mow grass. | A: Hall | b: Paint walls.',
      current: 'b: Paint walls. | C: Garden | d: Plant roses. | e: Mow grass.',
    },
    outcome: 'missing',
    stops: ({ run }) => run.length === 0,
  },
  {
    name: 'its section and the block above are gone',
    example: {
      base: 'A: Hall | B: Garden | c: Plant roses.',
      wanted: 'A: Hall | B: Garden | c: Plant roses. | d: Mow the lawn.',
      current: 'A: Hall',
    },
    outcome: 'missing',
    stops: ({ others, place }) => isLost(others, place),
  },
  {
    name: 'its heading has left its neighbours',
    example: {
      base: 'A: Hall | b: Paint walls. | c: Buy chairs. | D: Garden | e: Mow grass.',
      wanted: 'A: Hall | b: Paint walls. | D: Garden | e: Mow grass. | c: Buy chairs.',
      current: 'A: Hall | b: Paint walls. | c: Buy chairs. | e: Mow grass. | D: Garden',
    },
    stops: ({ body, result, place }) => leavesNeighbours(body, result, place),
  },
]
