/** Finds blocks that both sides added, as when two people import the same file or propose the same item. */
import { diffArrays } from 'diff'
import { pairBy } from '#shared/plan/compare/pairBy.ts'
import { NODES } from '../../schema.ts'
import { areAlike, gistOf } from './alike.ts'
import { isNewLine } from './clusters.ts'
import { addTo, at, ownText, textOf, type Versions } from '../node.ts'
import { isHeading, outlineLevel } from '../outline.ts'
import type { TokenLine } from '../tokens.ts'

const MAX_EDIT_LENGTH = 1000
/** From this many equal blocks on, the differing blocks between them are two versions of one block. */
const MIN_COPY = 3

const signature = ({ node }: TokenLine): string =>
  JSON.stringify([node.type, node.attrs['months'], textOf(node)])

/** New blocks by the nearest earlier block that both sides have. */
function additions(lines: readonly TokenLine[], other: readonly TokenLine[]): Map<string, TokenLine[]> {
  const shared = new Set(other.map(({ key }) => key))
  const groups = new Map<string, TokenLine[]>()
  let anchor = ''
  for (const line of lines) {
    if (shared.has(line.key)) anchor = line.key
    else if (isNewLine(line)) addTo(groups, anchor, line)
  }
  return groups
}

function pairAdditions(ours: readonly TokenLine[], theirs: readonly TokenLine[]): [TokenLine, TokenLine][] {
  const changes =
    diffArrays(ours.map(signature), theirs.map(signature), { maxEditLength: MAX_EDIT_LENGTH }) ?? []
  const equal: [TokenLine, TokenLine][] = []
  const differing: [TokenLine, TokenLine][] = []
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
  return [...ours, ...theirs].some(({ node }) => node.type === NODES.heading)
    ? pairHeadings(ours, theirs)
    : written
}

/** Both sides began a section with the same heading, as when each added the first cost. It is one section. */
function pairHeadings(ours: readonly TokenLine[], theirs: readonly TokenLine[]): [TokenLine, TokenLine][] {
  const top = Math.min(...[...ours, ...theirs].map(({ node }) => outlineLevel(node)))
  const [own = [], other = []] = [ours, theirs].map((lines) =>
    lines.filter(({ node }) => isHeading(node) && outlineLevel(node) === top && textOf(node) !== ''),
  )
  const pairs = pairBy(other, own, [(line) => [signature(line)]])
  return own.flatMap((line, index): [TokenLine, TokenLine][] => {
    const twin = other[at(pairs, index)]
    return twin ? [[line, twin]] : []
  })
}

/** A paragraph with a smaller gist may well recur in a section. */
const MIN_SENTENCE = 8

/** A labelled field (责任部门：办公室) or a rule belongs to the block above it. */
const isAttached = ({ node }: TokenLine): boolean =>
  /^(?:[^，,：:]{1,12}[：:].{0,24}|\P{L}+)$/u.test(ownText(node))

/** New blocks by where they compete with the other side's: in one month, in one section, or at one spot. */
function proposals(
  lines: readonly TokenLine[],
  other: readonly TokenLine[],
  paired: ReadonlySet<TokenLine>,
): Map<string, TokenLine[]> {
  const shared = new Set(other.map(({ key }) => key))
  const groups = new Map<string, TokenLine[]>()
  let [section, anchor] = ['', '']
  for (const line of lines) {
    const { type, attrs } = line.node
    // Blocks below a heading that only this side has are not where the other side's are.
    if (type === NODES.heading) section = anchor = line.key
    else if (shared.has(line.key)) anchor = line.key
    else if (isNewLine(line) && !paired.has(line)) {
      const text = ownText(line.node)
      const standsAlone =
        type !== NODES.paragraph || (gistOf(text).length >= MIN_SENTENCE && !isAttached(line))
      addTo(groups, JSON.stringify([type, attrs['months'], standsAlone ? section : anchor]), line)
    }
  }
  return groups
}

/** Adds to `pairs` the new blocks that say the same in other words, or a few blocks apart. */
function pairProposals({ ours, theirs }: Versions<TokenLine[]>, pairs: Map<TokenLine, TokenLine>): void {
  const others = proposals(theirs, ours, new Set(pairs.values()))
  for (const [place, own] of proposals(ours, theirs, new Set(pairs.keys()))) {
    const rivals = new Map(others.get(place)?.map((line) => [line, gistOf(ownText(line.node))]))
    for (const line of rivals.size > 0 ? own : []) {
      const gist = gistOf(ownText(line.node))
      const [rival] = [...rivals].find(([, words]) => areAlike(gist, words)) ?? []
      if (rival === undefined) continue
      pairs.set(line, rival)
      rivals.delete(rival)
    }
  }
}

/** Maps each of our new blocks that theirs also has to their version of it. */
export function findDuplicates(lines: Versions<TokenLine[]>): Map<TokenLine, TokenLine> {
  const { ours, theirs } = lines
  const others = additions(theirs, ours)
  const pairs = new Map(
    [...additions(ours, theirs)].flatMap(([anchor, own]) => pairAdditions(own, others.get(anchor) ?? [])),
  )
  // Both sides can bring back one deleted block, by undo or by restoring a version.
  const taken = new Set(pairs.values())
  const restored = theirs.filter((line) => isNewLine(line) && !taken.has(line) && 'id' in line.node.attrs)
  const byId = new Map(restored.map((line) => [line.node.attrs['id'], line]))
  for (const line of ours) {
    const twin = isNewLine(line) && !pairs.has(line) ? byId.get(line.node.attrs['id']) : undefined
    if (twin === undefined) continue
    pairs.set(line, twin)
    byId.delete(line.node.attrs['id'])
  }
  pairProposals(lines, pairs)
  // Two different new items each keep their own fields, and two different passages a paragraph that both have.
  for (const line of ours.filter(({ node }) => node.type === NODES.paragraph)) {
    const differAt = (step: number): boolean => {
      const [own, other] = [ours[line.index + step], theirs[(pairs.get(line)?.index ?? NaN) + step]]
      return own !== undefined && other !== undefined && isNewLine(own) && isNewLine(other) && !pairs.has(own)
    }
    if (differAt(-1) && (isAttached(line) || differAt(1))) pairs.delete(line)
  }
  return pairs
}
