/**
 * Up to 0.9, a decision was a _verdict_: `right` or `wrong` under a key that held everything else. Each rule below
 * reads one shape of key. Without zod, because the relay's workers load it.
 */
import type { Decision, SeenPart, SumRole } from '#shared/plan/decisions/decision.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'

export const VERDICT_PREFIX = 'verdict.1.'

export type Verdicts = Readonly<Record<string, unknown>>

/** A name was stored as its character codes in base 36. */
const decodeName = (codes: string): string =>
  codes
    .split('_')
    .map((code) => String.fromCharCode(parseInt(code, 36)))
    .join('')

const ROLES: readonly SumRole[] = ['counted', 'stated', 'subtotal', 'leftOut']

type Rule = {
  key: RegExp
  /** `groups` are those of `key`. */
  read: (groups: string[], isRight: boolean) => Decision[]
}

/** One sum or row of an answered line. Its key had no hash of its exact words, so it gets a name that no words have. */
function readPart([
  block = '',
  answer,
  title = '',
  values = '',
  shape = '',
  basis = '',
]: string[]): Decision[] {
  const seen: SeenPart = { part: `${answer}_${title}_${values}`, title, values, shape, basis }
  const [ref, role] = [{ block, part: seen.part }, ROLES.find((one) => one === answer)]
  const of = answer === 'dropped' || answer === 'row' ? 'rows' : 'sums'
  return [
    ...(role ? [{ about: 'sum', ...ref, role } as const] : []),
    ...(answer === 'dropped' ? [{ about: 'row', ...ref, is: 'dropped' } as const] : []),
    { about: 'parts', block, of, parts: [seen] },
  ]
}

/** The first rule that matches a key reads it. */
const RULES: readonly Rule[] = [
  { key: /^plan costsIncludeEntries$/u, read: (_, isRight) => [{ about: 'costs', includeEntries: isRight }] },
  { key: /^name (\w+)$/u, read: ([codes = '']) => [{ about: 'name', name: decodeName(codes) }] },
  { key: /^renamed ([^\W_]+)_([^\W_]+)$/u, read: ([from = '', to = '']) => [{ about: 'rename', from, to }] },
  {
    key: /^commented ([^\W_]+)_(own|gone)_?(\w*)$/u,
    read: ([anchor = '', is, place = '']) => [
      { about: 'anchor', anchor, is: is === 'own' ? is : 'gone', place },
    ],
  },
  { key: /^([\w-]+) lostDash$/u, read: ([block = '']) => [{ about: 'lostDash', block }] },
  {
    // An odd turn gave the answer, and an even one withdrew it.
    key: /^([\w-]+) owner_(goal|monthlyItem)_(?:alone|(\d+)of(\d+))_(\d+)_(\w+)$/u,
    read: ([block = '', kind, place, count = '1', turn, codes = ''], isRight) => {
      const row = { place: Number(place ?? 0), count: Number(count), isAlone: place === undefined }
      const [name, isGiven] = [decodeName(codes), Number(turn) % 2 === 1]
      return isRight
        ? [{ about: 'owner', block, name, kind: kind === 'goal' ? kind : 'monthlyItem', ...row, isGiven }]
        : []
    },
  },
  {
    key: /^([\w-]+) is_costs$/u,
    read: ([block = ''], isRight) => [{ about: 'section', block, hasCosts: isRight }],
  },
  {
    key: /^([\w-]+) is_(goal|item|plain)$/u,
    read: ([block = '', is], isRight) => [
      { about: 'line', block, is: isRight ? (is as 'goal' | 'item' | 'plain') : null },
    ],
  },
  {
    key: /^([\w-]+) is_([^\W_]+)_([^\W_]+)_([^\W_]+)_([^\W_]*)_([^\W_]*)$/u,
    read: (groups, isRight) => (isRight ? readPart(groups) : []),
  },
  {
    key: /^([\w-]+) sentence_(\w+)$/u,
    read: ([block = '', part = ''], isRight) => (isRight ? [{ about: 'sentence', block, part }] : []),
  },
  // These two hashed their meaning together with the words, so only the text shows it: see ../verdicts.
  {
    key: /^([\w-]+) sum_(\w+)$/u,
    read: ([block = '', part = ''], isRight) => [{ about: 'words', block, part, isRight, isSum: true }],
  },
  {
    key: /^([\w-]+) ([^\W_]+)$/u,
    read: ([block = '', part = ''], isRight) => [{ about: 'words', block, part, isRight }],
  },
]

const KEPT_KEYS = 20_000

function readerOf(isRight: boolean): (key: string) => Decision[] {
  return memoize((key) => {
    const rule = RULES.find((one) => one.key.test(key))
    return rule?.read(rule.key.exec(key)?.slice(1) ?? [], isRight) ?? []
  }, KEPT_KEYS)
}
const [readRight, readWrong] = [readerOf(true), readerOf(false)]

/** The person whom a key of the `front` map names. The key stays in the document when its verdict is deleted. */
export function nameInVerdictKey(key: string): string | undefined {
  const [decision] = key.startsWith(VERDICT_PREFIX) ? readRight(key.slice(VERDICT_PREFIX.length)) : []
  return decision && 'name' in decision ? decision.name : undefined
}

const turnOf = (key: string): number => Number(/ owner_[^_]+_[^_]+_(\d+)_/u.exec(key)?.[1] ?? 0)

/** A later decision of the list replaces an earlier one about its subject. */
export function decisionsFromVerdicts(verdicts: Verdicts): Decision[] {
  const keys = Object.keys(verdicts).sort((a, b) => turnOf(a) - turnOf(b) || (a < b ? -1 : 1))
  // A line had a key for each kind, and any that was right held.
  const all = [
    ...keys.filter((key) => verdicts[key] === 'wrong').flatMap(readWrong),
    ...keys.filter((key) => verdicts[key] === 'right').flatMap(readRight),
  ]
  const lines = Map.groupBy(
    all.filter((one) => one.about === 'parts'),
    ({ block, of }) => `${block} ${of}`,
  )
  const joined = [...lines.values()].flatMap((own) =>
    own.slice(0, 1).map((first) => ({ ...first, parts: own.flatMap(({ parts }) => parts) })),
  )
  return [...all.filter(({ about }) => about !== 'parts'), ...joined]
}
