import type { World } from '../world/world.ts'

export const RULES = [
  '已保存 is true of the tab',
  '已保存 is true of the device',
  'no figure appears that nobody typed',
  'a row has only values that it was given',
  'no value is replaced unseen',
  'nothing is deleted unseen',
  'nothing deleted is brought back',
  'no row is doubled',
  '合计 and 序号 are true',
  '合计 is never a conflict',
  'a choice loses no other value',
  'a suggestion takes effect or says why not',
  'the server has each piece of work once',
  'work is sent in its author’s name',
  'what a restore undid stays undone',
  'an erased comment stays away',
  'an editable text is whole',
  'a text is read-only before it is replaced',
  'connections are bounded',
  'nothing throws uncaught',
  'all replicas agree in the end',
  'all is quiet in the end',
  'an open tab loses nothing',
  'stored work is on the server or offered',
  'an offer strikes out no newer words',
  'a closed plan leaves nothing behind',
  'a program’s accepted request took effect once',
  'a program’s refused request took no effect',
  'the data verifies, backs up and restores',
] as const

export type Rule = (typeof RULES)[number]

export class Violation extends Error {
  readonly rule: Rule

  constructor(rule: Rule, detail: string) {
    super(`${rule}: ${detail}`)
    this.rule = rule
  }
}

/** Counts a check that had something to judge, and ends the run if it fails. */
export function verify(world: World, rule: Rule, holds: boolean, detail: () => string): void {
  world.count(rule)
  if (!holds) throw new Violation(rule, detail())
}
