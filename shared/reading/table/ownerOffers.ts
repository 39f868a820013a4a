/** The names in and around a row's words that are not its owners (RULES R17). They are offered, and never read. */
import { tailsIn } from '#shared/plan/fields.ts'
import { memoize } from '#shared/plan/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { givenName, namesOf, type Verdicts } from '#shared/plan/verdicts.ts'
import { candidatesIn, type Name } from '../reader/agents.ts'
import { separatorFor } from '../reader/fields/spans.ts'
import { namesWork } from '../reader/items/workWords.ts'
import { nameFinder } from '../reader/phrases/knownNames.ts'
import { peopleIn } from '../reader/phrases/people.ts'
import { type Surroundings, surroundingsOf, wordsInLine } from './ownerWords.ts'
import type { TableBlock, TaskRow } from './table.ts'

export type KnownNames = { members: readonly string[]; verdicts?: Verdicts | undefined }

/** The `likely` names are offered together. Each of the `others` is offered only by itself. */
export type OwnerOffer = { likely: string[]; others: string[] }

const MAX_OTHERS = 4
const MAX_SEQUEL = 60

/** An owner that was entered, cleared or kept as words (待定) is the author's answer. */
function isAnswered({ entry }: TaskRow, { text, cell }: TableBlock): boolean {
  const [owner] = entry.owners
  if (entry.fixed.includes('owners')) return true
  if (owner === undefined) return entry.words?.owners !== undefined
  return (
    cell !== undefined ||
    !text.includes(owner) ||
    tailsIn(text).some(({ isBracketed, start, end }) => isBracketed && text.slice(start, end).includes(owner))
  )
}

/** Dev stands for Dev Patel, unless the plan knows another Dev. */
function fullNames(known: readonly string[]): Map<string, string> {
  const byGiven = Map.groupBy(new Set(known), givenName)
  return new Map(
    [...byGiven].map(([given, [only = given, ...more]]) => [given, more.length > 0 ? given : only]),
  )
}

const isAmong = (names: readonly string[], name: string): boolean =>
  names.some((one) => one.includes(name) || name.includes(one))
const asLikely = (name: string): Name => ({ name, isLikely: true })
const statedIn = memoize((line: string): Name[] => peopleIn(line).owners.map(asLikely))

/** The names of another line are no likely owners. Several are offered together too, as in "Who: Mei and Graham". */
function asOthers(found: readonly Name[]): Name[] {
  const names = [...new Set(found.map(({ name }) => name))]
  const together =
    names.length > 1 && found.every(({ isLikely }) => isLikely)
      ? [names.join(separatorFor(names.join('')))]
      : []
  return [...together, ...names].map((name) => ({ name, isLikely: false }))
}

type FindKnown = (words: string) => string[]

/** The known names and the other candidates, in text order. */
function namesIn(words: string, findKnown: FindKnown): Name[] {
  const known = findKnown(words)
  const others = candidatesIn(words).filter(({ name }) => !isAmong(known, name))
  const placeOf = ({ name }: Name): number => words.indexOf(givenName(name))
  return [...known.map(asLikely), ...others].toSorted((a, b) => placeOf(a) - placeOf(b))
}

/** The name is all of a label or a part of it that is set off, unlike the 旺季 of 让旺季不难熬. */
function isSetOff(label: string, name: string): boolean {
  const [before = '', after = ''] = label.split(name)
  return !/\p{L}$/u.test(before) && !/^(?:\p{L}| (?!and )\p{Ll})/u.test(after)
}

/** A name in another line is likely only if that line says that it leads: 负责人：王芳. The nearest such line wins. */
function namesAround({ above, below }: Surroundings, findKnown: FindKnown): Name[] {
  const lines = [...below, ...above.toReversed()]
  return (
    lines.map(statedIn).find((names) => names.length > 0) ??
    [
      ...below.map((line) =>
        namesIn(line, findKnown).filter(({ name, isLikely }) => isLikely || line.endsWith(`：${name}`)),
      ),
      ...above
        .toReversed()
        .map((line) =>
          namesIn(`${line.replace(/[:：]$/u, '')} -`, findKnown).filter(
            ({ name, isLikely }) => isLikely || isSetOff(line, name),
          ),
        ),
    ].flatMap(asOthers)
  )
}

/** What is left of "Ann and Bo to organise", "Chair: Ann" or 王芳办理 when its names are taken out. */
const ONLY_NAMES =
  /^(?:\S+ by |\S+[:：] ?)?(?:@(?:[,、] ?| and |\p{Script=Han}{1,2})?)+(?: to)?(?: [a-z]+)?(?:$|[,.;，。；])/u

/** The names in a row that only says who does the row before it. */
function namesInSequel(words: string): Name[] {
  if (words.length > MAX_SEQUEL) return []
  const names = candidatesIn(words)
  // A row that starts with a space was split from the line before.
  if (words.startsWith(' ')) return asOthers(names)
  // 举办棋赛。责任人：王芳 is a task with its own owner.
  const [label = ''] = /^\S+(?=[:：])/u.exec(words) ?? []
  if (/[，。；（(]/u.test(label) || namesWork(label)) return []
  const rest = names.reduce((left, { name }) => left.replace(name, '@'), words)
  if (ONLY_NAMES.test(rest) && rest !== '@') return asOthers(names)
  return /^\S{2,12}[:：]/u.test(words) ? asOthers(statedIn(words)) : []
}

function offerOf(names: readonly Name[]): OwnerOffer {
  const likely = new Set(names.flatMap(({ name, isLikely }) => (isLikely ? name : [])))
  const others = new Set(names.flatMap(({ name }) => (likely.has(name) ? [] : name)))
  return { likely: [...likely], others: [...others].slice(0, MAX_OTHERS) }
}

/** The names to offer, by row key. `rows` are in text order, and `blocks` are those of `taskTableOf`. */
export function ownerOffers(
  plan: Plan,
  blocks: readonly TableBlock[],
  rows: readonly TaskRow[],
  { members, verdicts }: KnownNames,
): Map<string, OwnerOffer> {
  const former = namesOf(verdicts)
  const find = nameFinder(plan, members, former)
  const full = fullNames([...members, ...former, ...rows.flatMap(({ entry }) => entry.owners)])
  const findKnown = memoize((text: string): string[] =>
    find(text)
      .map(({ start, end }) => text.slice(start, end))
      .map((name) => full.get(name) ?? name),
  )
  const byId = new Map(blocks.map((block) => [block.id, block]))
  const surroundings = surroundingsOf(plan, blocks, rows)
  const namesOfRow = (row: TaskRow, at: number): Name[] => {
    const [block, around] = [byId.get(row.block), surroundings.get(row.block)]
    if (block === undefined || around === undefined || isAnswered(row, block)) return []
    const { owners } = row.entry
    const next = rows[at + 1]
    const { own, rest } = wordsInLine([rows[at - 1], row, next], block)
    // "Quiz" is all that its row is called.
    const names = namesIn(own, findKnown).filter(
      ({ name }) => name !== row.cells.title && !isAmong(owners, name),
    )
    const likely = names.filter(({ isLikely }) => isLikely)
    if (owners.length > 0) return likely
    if (likely.length > 0) return names
    if (block.cell) return [...around.below.flatMap(findKnown).map(asLikely), ...names]
    const shared = [...statedIn(rest), ...namesIn(rest, findKnown)].filter(
      ({ name, isLikely }) =>
        (isLikely || (rest.length <= MAX_SEQUEL && !/^[a-z]/u.test(name))) && name !== row.cells.title,
    )
    return [
      ...asOthers(shared),
      ...(next && next.block !== row.block ? namesInSequel(byId.get(next.block)?.text.trimEnd() ?? '') : []),
      ...namesAround(around, findKnown),
      ...names,
    ]
  }
  return new Map(
    rows.flatMap((row, at): [string, OwnerOffer][] => {
      const names = namesOfRow(row, at)
      return names.length > 0 ? [[row.key, offerOf(names)]] : []
    }),
  )
}
