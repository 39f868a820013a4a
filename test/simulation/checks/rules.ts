import type { World } from '../world/world.ts'

export const RULES = [
  '已保存 is true of the tab',
  '已保存 is true of the device',
  'no figure appears that nobody typed',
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
