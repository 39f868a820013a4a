/** Finds blocks that both sides added, as when two people import the same file. */
import { diffArrays } from 'diff'
import { NODES } from '../schema.ts'
import { isNew } from './clusters.ts'
import { addTo, at, textOf, type Versions } from './node.ts'
import type { Line } from './tokens.ts'

const MAX_EDIT_LENGTH = 1000
/** From this many equal blocks on, the differing blocks between them are two versions of one block. */
const MIN_COPY = 3

const signature = ({ node }: Line): string => JSON.stringify([node.type, node.attrs['months'], textOf(node)])

/** New blocks by the nearest earlier block that both sides have. */
function additions(lines: readonly Line[], other: readonly Line[]): Map<string, Line[]> {
  const shared = new Set(other.map(({ key }) => key))
  const groups = new Map<string, Line[]>()
  let anchor = ''
  for (const line of lines) {
    if (shared.has(line.key)) anchor = line.key
    else if (isNew(line)) addTo(groups, anchor, line)
  }
  return groups
}

function pairAdditions(ours: readonly Line[], theirs: readonly Line[]): [Line, Line][] {
  const changes =
    diffArrays(ours.map(signature), theirs.map(signature), { maxEditLength: MAX_EDIT_LENGTH }) ?? []
  const equal: [Line, Line][] = []
  const differing: [Line, Line][] = []
  let [own, other] = [0, 0]
  for (const [index, { added, removed, count }] of changes.entries()) {
    const next = changes[index + 1]
    const paired = removed ? (next?.added ? Math.min(count, next.count) : 0) : added ? 0 : count
    for (let step = 0; step < paired; step++)
      (removed ? differing : equal).push([at(ours, own + step), at(theirs, other + step)])
    if (!added) own += count
    if (!removed) other += count
  }
  const written = equal.filter(([line]) => textOf(line.node).trim() !== '')
  if (equal.length * 2 > Math.min(ours.length, theirs.length))
    return written.length < MIN_COPY
      ? equal
      : [...equal, ...differing.filter(([a, b]) => a.node.type === b.node.type)]
  // Two different new sections may well contain the same line.
  return [...ours, ...theirs].some(({ node }) => node.type === NODES.heading) ? [] : written
}

/** Maps each of our new blocks that theirs also has to their version of it. */
export function findDuplicates({ ours, theirs }: Versions<Line[]>): Map<Line, Line> {
  const others = additions(theirs, ours)
  const pairs = new Map(
    [...additions(ours, theirs)].flatMap(([anchor, own]) => pairAdditions(own, others.get(anchor) ?? [])),
  )
  // Both sides can bring back one deleted block, by undo or by restoring a version.
  const taken = new Set(pairs.values())
  const restored = theirs.filter((line) => isNew(line) && !taken.has(line) && 'id' in line.node.attrs)
  const byId = new Map(restored.map((line) => [line.node.attrs['id'], line]))
  for (const line of ours) {
    const twin = isNew(line) && !pairs.has(line) ? byId.get(line.node.attrs['id']) : undefined
    if (twin === undefined) continue
    pairs.set(line, twin)
    byId.delete(line.node.attrs['id'])
  }
  return pairs
}
