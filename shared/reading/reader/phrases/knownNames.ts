/** The names that a plan knows, wherever they stand. The longest wins, and an English one is a whole word. */
import type { Plan } from '#shared/plan/plan.ts'
import { givenName } from '#shared/plan/decisions/owners.ts'
import type { Span } from '../text/clauses.ts'
import { parseTime } from '../values/time.ts'

const LATIN = /[\p{Script=Latin}\d]/u
/** Whether an offset lies inside a word of a script that separates its words. */
export const isInWord = (text: string, at: number): boolean =>
  LATIN.test(text.charAt(at - 1)) && LATIN.test(text.charAt(at))

/** Finds the members and the plan's present and former owners in a text. The plan's own body, such as 工会, is named throughout it. */
export function nameFinder(
  plan: Plan,
  members: readonly string[],
  former: readonly string[],
): (text: string) => Span[] {
  const heading = `${plan.title ?? ''} ${plan.organisation ?? ''}`
  const owners = new Set([...plan.goals, ...plan.monthly].flatMap((entry) => entry.owners).concat(former))
  const known = [...members, ...[...owners].filter((name) => !heading.includes(name))]
  // The May of May Chen is also a month.
  const given = known.map(givenName).filter((name) => parseTime(name) === null && !heading.includes(name))
  const names = new Set([...known, ...given])
  const lengths = new Map<string, Set<number>>()
  for (const name of names)
    if (name.length >= 2)
      lengths.set(name.charAt(0), (lengths.get(name.charAt(0)) ?? new Set()).add(name.length))
  return (text) => {
    const found: Span[] = []
    for (let at = 0; at < text.length; at++) {
      const candidates = lengths.get(text.charAt(at))
      if (candidates === undefined || isInWord(text, at)) continue
      const fitting = [...candidates].filter(
        (length) => names.has(text.slice(at, at + length)) && !isInWord(text, at + length),
      )
      if (fitting.length === 0) continue
      const name = text.slice(at, at + Math.max(...fitting))
      found.push({ start: at, end: at + name.length })
      at += name.length - 1
    }
    return found
  }
}
