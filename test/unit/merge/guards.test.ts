/** Each guard's example is stopped by that guard first, and by no other unless it says so. */
import { expect, test } from 'vitest'
import { BlockId } from '#shared/plan/ids.ts'
import { applyChanges, guardsAgainst } from '#shared/text/merge/applying/change.ts'
import { CLASHES } from '#shared/text/merge/applying/clashes.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { createChange } from '#shared/text/merge/applying/divideEdits.ts'
import { MISPLACEMENTS, ORDER, PASSING } from '#shared/text/merge/applying/misplacement.ts'
import { OBSTACLES } from '#shared/text/merge/applying/obstacles.ts'
import { RELOCATIONS } from '#shared/text/merge/applying/relocation.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import { findRepeating, SURVIVALS } from '#shared/text/merge/applying/survivors.ts'
import { tryChange } from '#shared/text/merge/applying/trial.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { NODES } from '#shared/text/schema.ts'

/** Reads the notation of `Example` (guard.ts). */
const bodyOf = (text: string): Node[] =>
  text.split(' | ').map((block) => {
    const [, id = '', months, words = ''] = /^(\w)(\d+)?: (.*)$/u.exec(block) ?? expect.fail(block)
    const content = { runs: [{ text: words, marks: '' }], children: [] }
    if (months !== undefined) return { type: NODES.monthlyItem, attrs: { id, months }, ...content }
    return /[A-Z]/u.test(id)
      ? { type: NODES.heading, attrs: { id, level: 1 }, ...content }
      : { type: NODES.paragraph, attrs: { id }, ...content }
  })

test.each([...CLASHES, ...OBSTACLES, ORDER, PASSING, ...MISPLACEMENTS, ...RELOCATIONS])(
  'a change is stopped because $name',
  ({ name, example, outcome = 'changed' }) => {
    const [base, wanted, current] = [bodyOf(example.base), bodyOf(example.wanted), bodyOf(example.current)]
    const changes = example.isWhole
      ? [createChange(base, { from: base, to: wanted })]
      : changesBetween(base, wanted)
    expect(changes).toHaveLength(1)
    expect(applyChanges(changes, base)).toEqual({ outcome: 'applied', body: wanted })

    const guards = changes.flatMap((change) => [...guardsAgainst(tryChange(current, change))])
    expect(guards.map((guard) => guard.name)).toEqual([name, example.also].filter(Boolean))
    expect(applyChanges(changes, current).outcome).toBe(outcome)
  },
)

test.each(SURVIVALS)('恢复这处 asks because of $name', ({ name, example }) => {
  const [earlier, current] = [bodyOf(example.earlier), bodyOf(example.current)]
  const before = { id: BlockId.parse('b'), kind: 'paragraph', text: '' } as const
  const changes = restoringChanges(earlier, current, [{ kind: 'removed', before }])
  expect(changes).toMatchObject([{ isContested: true }])
  const guards = SURVIVALS.filter((guard) => findRepeating(changes, earlier, current, [guard]).length > 0)
  expect(guards.map((guard) => guard.name)).toEqual([name])
})
