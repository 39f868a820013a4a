import { expect } from 'vitest'
import { linesOf } from '#shared/documents/review/draft.ts'
import { mergeTrees } from '#shared/text/merge/merge.ts'
import { ownText } from '#shared/text/merge/node.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { scenario } from '../harness/cases.ts'
import { edit } from '../harness/merge/editor.ts'
import { randomEdit, type Session } from '../harness/merge/randomEdits.ts'
import { Writer } from '../harness/merge/words.ts'
import { SuggestedPlan } from '../harness/suggesting.ts'

const monthsOf = ({ body }: Tree): Map<string, unknown> =>
  new Map(
    body
      .filter((node) => 'months' in node.attrs && ownText(node) !== '')
      .map((node) => [ownText(node), node.attrs['months']]),
  )

scenario({
  title: 'accepting all of a submitted draft gives its text, merged with what colleagues wrote meanwhile',
  test: 40,
  soak: 5_000,
  run(seed) {
    const writer = new Writer(seed)
    const focus = writer.between(0, 1) === 0 ? null : writer.between(0, 99) / 100
    const session: Session = { writer, slots: new Map(), reshaped: new Set(), focus, isExtended: true }
    const plan = new SuggestedPlan(writer.plan(1, true))
    const base = readTree(plan.doc)
    const [own, others] = [writer.between(1, 8), writer.between(0, 3)]
    for (const [doc, count] of [
      [plan.draft.doc, own],
      [plan.doc, others],
    ] as const)
      edit(doc, (editor) => Array.from({ length: count }, () => randomEdit(editor, session)))
    const draft = readTree(plan.draft.doc)
    const wanted = others === 0 ? draft : mergeTrees(base, readTree(plan.doc), draft).tree

    plan.submit()
    expect(plan.acceptAll()).not.toContain('changed')
    expect(plan.lines).toEqual(linesOf(wanted.body))
    // A change of a block's type alone is a format, and is not suggested.
    const [got, meant] = [monthsOf(readTree(plan.doc)), monthsOf(wanted)]
    for (const [text, months] of meant) expect(got.get(text) ?? months, text).toBe(months)
  },
})
