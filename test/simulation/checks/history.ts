/**
 * What each edit knowingly replaced or deleted, as its author saw it. The rules about rows compare tables with this, so
 * they owe nothing to the product's matching of rows.
 */
import { wordsIn } from '../world/planText.ts'
import {
  describeTable,
  factOf,
  factsOf,
  FIELDS,
  namesIn,
  type Row,
  type Table,
  type View,
} from '../world/view.ts'
import type { World } from '../world/world.ts'
import { type Rule, verify } from './rules.ts'

/** `isChosen`: by Use mine, and not by an operation. */
type Replacement = { old: string; isChosen: boolean }

const rowIn = ({ rows }: Table, title: string): Row | undefined => rows.find((row) => row.title === title)

export class History {
  /** Every fact that somebody gave a row, with those that it was written over. */
  private readonly given = new Map<string, Replacement[]>()
  /** The deleted words and rows, each row with the facts that were deleted with it. */
  private readonly deleted = new Map<string, string[]>()
  /** The rows that somebody has stopped counting. Their words stay, so a colleague may still give them values. */
  readonly dropped = new Set<string>()
  /** The words and rows that somebody has chosen to have again. */
  private readonly wanted = new Set<string>()
  private readonly checked = new WeakSet<Table>()
  private readonly world: World

  constructor(world: World) {
    this.world = world
    for (const fact of world.committee.table.facts) this.give(fact)
  }

  isGiven(fact: string): boolean {
    return this.given.has(fact)
  }

  isDeleted(name: string): boolean {
    return this.deleted.has(name) || this.dropped.has(name)
  }

  give(fact: string, old?: string, isChosen = false): void {
    this.given.set(fact, [...(this.given.get(fact) ?? []), ...(old === undefined ? [] : [{ old, isChosen }])])
  }

  delete(name: string, facts: readonly string[] = []): void {
    this.deleted.set(name, [...(this.deleted.get(name) ?? []), ...facts])
  }

  /** Use mine has turned one view into the other. It may only do what somebody's edit did. */
  choose(before: View, after: View): void {
    const check = (holds: boolean, detail: string): void =>
      verify(this.world, 'a choice loses no other value', holds, () => `it takes away ${detail}`)
    for (const name of namesIn(after)) if (!namesIn(before).includes(name)) this.wanted.add(name)
    for (const word of wordsIn(before.text)) if (!after.text.includes(word)) this.delete(word)
    for (const row of before.table.rows) {
      const now = rowIn(after.table, row.title)
      if (now === undefined) {
        check(this.isDeleted(row.title), row.title)
        this.delete(row.title, factsOf(row))
      }
      for (const [old, fact] of now ? changesOf(row, now) : []) {
        check(!this.leadsTo([old], fact, false), `${old}, which replaced ${fact}`)
        if (this.isGiven(fact)) this.give(fact, old, true)
      }
    }
  }

  /** What must hold of every table that anybody sees. */
  checkTable(table: Table, place: string): void {
    if (this.checked.has(table)) return
    this.checked.add(table)
    const { rows, facts, total, serials } = table
    const check = (rule: Rule, holds: boolean, detail: string): void =>
      verify(this.world, rule, holds, () => `${place} has ${detail}, in ${describeTable(table)}`)
    for (const fact of facts) check('a row has only values that it was given', this.isGiven(fact), fact)
    for (const row of rows) check('no row is doubled', rowIn(table, row.title) === row, `${row.title} twice`)
    for (const { title } of this.world.committee.table.rows)
      check('nothing is deleted unseen', facts.has(title) || this.isDeleted(title), `no ${title}`)
    check('合计 and 序号 are true', (total.stated ?? 0) === total.costs, `costs of ${total.costs}`)
    const isCounted = serials.every((serial, index) => serial === String(index + 1))
    check('合计 and 序号 are true', isCounted, `the numbers ${serials.join()}`)
  }

  /** What must hold of one update of the server's log. `returned` has the words and rows that it brings back. */
  checkUpdate(before: View, after: View, returned: readonly string[]): void {
    const check = (rule: Rule, holds: boolean, detail: string): void =>
      verify(this.world, rule, holds, () => `the server ${detail}`)
    const isUnwanted = (name: string): boolean => !this.wanted.has(name)
    check('nothing deleted is brought back', !returned.some(isUnwanted), `has ${returned.join()} again`)
    for (const word of wordsIn(before.text).filter((one) => !after.text.includes(one)))
      check('nothing is deleted unseen', this.isDeleted(word), `has lost ${word}`)
    for (const row of before.table === after.table ? [] : before.table.rows) {
      const now = rowIn(after.table, row.title)
      for (const [old, fact] of now ? changesOf(row, now) : [])
        check('no value is replaced unseen', this.leadsTo([fact], old), `has ${fact} for ${old}`)
      const seen = this.deleted.get(row.title) ?? []
      for (const fact of now || this.dropped.has(row.title) ? [] : factsOf(row))
        check('nothing is deleted unseen', this.leadsTo(seen, fact), `has lost ${fact}`)
    }
  }

  /** Whether one of the facts is `old`, or was written over it, at whatever remove. */
  private leadsTo(facts: readonly string[], old: string, countsChoices = true): boolean {
    const reached = new Set(facts)
    for (const fact of reached)
      for (const one of this.given.get(fact) ?? []) if (countsChoices || !one.isChosen) reached.add(one.old)
    return reached.has(old)
  }
}

const changesOf = (before: Row, after: Row): [old: string, fact: string][] =>
  FIELDS.filter((field) => before[field] !== after[field]).map((field) => [
    factOf(before.title, field, before[field]),
    factOf(after.title, field, after[field]),
  ])
