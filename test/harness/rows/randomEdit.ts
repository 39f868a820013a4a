/** Picks a member's next edit. */
import type { Writer as Random } from '../merge/words.ts'
import type { Edit, SetField, Version } from './member.ts'
import { chance } from './plans.ts'
import { blockOf, type Name, type Row, TOTAL } from './view.ts'
import type { Words } from './words.ts'

/** What the members of one case share. Most edits are of the rows in `focus`, if it has any. */
export type Draw = {
  random: Random
  words: Words
  newNames: string[]
  remarks: string[]
  focus: readonly string[]
}

type Action = SetField | Exclude<Edit['type'], 'set'>

/** An action that is listed twice is twice as likely. */
const COMMON: Action[] = [
  'budget',
  'budget',
  'budget',
  'rename',
  'rename',
  'delete',
  'delete',
  'reorder',
  'reorder',
  'add',
  'add',
  'drop',
  'total',
]
const ACTIONS: Record<Row['values']['kind'], Action[]> = {
  monthlyItem: [
    ...COMMON,
    'owners',
    'owners',
    'owners',
    'time',
    'time',
    'move',
    'move',
    'frequency',
    'status',
    'makeGoal',
    'makeGoal',
  ],
  goal: [
    ...COMMON,
    'owners',
    'owners',
    'owners',
    'time',
    'time',
    'target',
    'target',
    'target',
    'makeTask',
    'makeTask',
  ],
  cost: [...COMMON, 'budget', 'budget', 'makeGoal', 'makeTask'],
  open: ['count', 'dismiss', 'dismiss', 'addWords'],
  dismissed: ['count', 'addWords', 'addWords', 'addWords'],
  dropped: ['total'],
  total: ['total'],
}

const same = (value: string): [string, string] => [value, value]

function anyValue({ random, words }: Draw, field: SetField, { values }: Row): [words: string, value: string] {
  if (
    values[field] &&
    values.kind !== 'cost' &&
    field !== 'target' &&
    (field === 'status' || chance(random, 12))
  )
    return same('')
  switch (field) {
    case 'budget': {
      const value = random.between(1, 99) * 10 + random.oneOf([0, 1000, 2000])
      return [words.money(value), String(value)]
    }
    case 'owners': {
      const [first, second] = [random.oneOf(words.owners), random.oneOf(words.owners)]
      return same(first !== second && chance(random, 25) ? words.both(first, second) : first)
    }
    case 'time': {
      const month = random.between(2, 12)
      return same(chance(random, 35) ? words.day(month, random.between(10, 28)) : words.month(month))
    }
    case 'target':
      return same((values.target ?? '').replace(/\d[\d,.]*/u, String(random.between(41, 99))))
    case 'frequency':
      return same(random.oneOf(words.frequencies))
    case 'status':
      return [words.pending, 'pending']
  }
}

/** The clauses of the sentence that has `name`, each with the comma before it. A bracket is never divided. */
function clausesAround(line: string, name: string): string[] {
  const sentence = line.match(/(?:（[^）]*）|[^。；\n])+/gu)?.find((one) => one.includes(name))
  return sentence?.match(/，?(?:（[^）]*）|[^，])+/gu) ?? []
}

/** Deletes a clause in the text: the row's own, or a later one with its owner, its budget or other words. */
function cutClause(
  random: Random,
  id: string,
  name: string,
  clauses: readonly string[],
  names: readonly Name[],
): Edit | null {
  const own = clauses.findIndex((clause) => clause.includes(name))
  const next = clauses.findIndex((clause, at) => at > own && names.some(({ word }) => clause.includes(word)))
  const owned = clauses.slice(own, next < 0 ? undefined : next)
  // Without its own clause, a row's later ones would join the row before it.
  const old = random.oneOf(own > 0 && owned.length > 1 ? owned.slice(1) : owned)
  if (old === undefined) return null
  const typed = { old: old === clauses[0] ? `${old.replace(/^\d+(?:、|\. )/u, '')}，` : old, words: '' }
  if (old.includes(name)) return { id, type: 'delete', typed }
  const field = old.endsWith('负责') ? 'owners' : old.startsWith('，预算') ? 'budget' : null
  return field
    ? { id, type: 'set', field, words: '', value: '', typed }
    : { id, type: 'cutWords', words: old.slice(1), typed }
}

/** Types a clause at the end of a sentence, or a sentence after it. */
function addWords({ random, remarks }: Draw, id: string, sentence: string): Edit | null {
  const words = remarks.pop()
  if (words === undefined || sentence === '') return null
  const typed = chance(random, 50)
    ? { old: sentence, words: `${sentence}，${words}` }
    : { old: `${sentence}。`, words: `${sentence}。${words}。` }
  return { id, type: 'addWords', words, typed }
}

/** Null if the chosen row does not allow the chosen action. */
export function randomEdit(draw: Draw, { text, view, names }: Version): Edit | null {
  const { random, words, newNames } = draw
  const named = [...view].filter(([id]) => names.some((name) => name.id === id))
  const focused = named.filter(([id]) => draw.focus.includes(id))
  const [id, row] = random.oneOf(focused.length > 0 && chance(random, 80) ? focused : named) ?? []
  if (id === undefined || row === undefined) return null
  const { kind, title, name = '', counted } = row.values
  const decisions: Action[] =
    counted === 'yes'
      ? ['makeCost']
      : row.sum && row.ref
        ? ['count', 'count', 'count', 'dismiss', 'dismiss', 'addWords']
        : []
  const [ownName = ''] = name.split('+')
  const clauses = clausesAround(text.blocks.find((block) => block.id === blockOf(row))?.text ?? '', ownName)
  const cuts: Action[] = clauses.length > 1 ? ['cutWords', 'cutWords', 'cutWords', 'cutWords'] : []
  const type = random.oneOf([...ACTIONS[kind], ...decisions, ...cuts])
  switch (type) {
    case 'cutWords':
      return cutClause(random, id, ownName, clauses, names)
    case 'addWords':
      return addWords(draw, id, clauses.join(''))
    case 'rename': {
      const word = newNames.pop()
      if (word === undefined) return null
      const extended = words.and(ownName, word)
      const whole = kind === 'monthlyItem' ? [words.task(word)] : kind === 'cost' ? [word] : []
      return {
        id,
        type,
        word,
        words: random.oneOf([title.replace(ownName, word), title.replace(ownName, extended), ...whole]),
      }
    }
    case 'add': {
      const word = newNames.pop()
      if (word === undefined || row.ref === undefined) return null
      const added = { id: word, type, near: id }
      const budget = words.money(random.between(1, 99) * 10)
      if (kind === 'cost' || chance(random, 15)) return { ...added, kind: 'cost', words: word, budget }
      if (kind === 'goal') return { ...added, kind, words: words.goal(word, random.between(41, 99)) }
      const month = (chance(random, 70) ? row.months?.[0] : undefined) ?? random.between(2, 12)
      return {
        ...added,
        kind: 'monthlyItem',
        words: words.task(word),
        month,
        ...(chance(random, 30) && { budget }),
      }
    }
    case 'reorder': {
      const alike = named.filter(
        ([other, { values, months }]) =>
          other !== id && values.kind === kind && (kind === 'goal' || months?.join() === row.months?.join()),
      )
      const [other] = random.oneOf(alike) ?? []
      if (other === undefined) return null
      const ids = [...view.keys()]
      return { id, type, other, place: ids.indexOf(id) < ids.indexOf(other) ? 'after' : 'before' }
    }
    case 'move':
      return { id, type, month: random.between(2, 12) }
    case 'total': {
      const value = random.between(61, 99) * 1000
      return { id: TOTAL, type, words: words.money(value), value: String(value) }
    }
    case 'delete':
    case 'drop':
    case 'makeCost':
    case 'makeGoal':
    case 'makeTask':
    case 'count':
    case 'dismiss':
      return { id, type }
    case 'target':
    case 'time':
    case 'frequency':
    case 'status':
    case 'owners':
    case 'budget': {
      const [typed, value] = anyValue(draw, type, row)
      return { id, type: 'set', field: type, words: typed, value }
    }
  }
}
