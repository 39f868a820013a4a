/**
 * Two members type in goals, items and paragraphs that the reader takes for rows. The cases are model-written and
 * model-labelled. A line starts with `# ` for a heading, `G ` for a goal, or `M4 ` for an item of April.
 */
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { testId } from '../../harness/ids.ts'
import { type Edit, type } from '../../harness/merge/editor.ts'
import { linesOf } from '../../harness/merge/prose.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import { all, deleteBlock, edited, find } from './plan.ts'
import cases from './typedProse.json' with { type: 'json' }

type Step = { replace?: string[]; replaceAll?: string[]; deleteLine?: number; addLine?: (number | string)[] }

const wordsOf = (line: string): string => line.replace(/^(?:#|G|M\d+) /u, '')

function blockOf(line: string): Block {
  const block = { id: testId(), text: wordsOf(line) }
  const month = /^M(\d+) /u.exec(line)?.[1]
  if (month) return { ...block, kind: 'monthlyItem', months: [Number(month)] }
  if (line.startsWith('# ')) return { ...block, kind: 'heading', level: 1, number: '' }
  return { ...block, kind: line.startsWith('G ') ? 'goal' : 'paragraph' }
}

/** Types only the part that differs. */
function retype(old: string, words: string): Edit {
  let [start, end] = [0, 0]
  const most = Math.min(old.length, words.length)
  while (start < most && old[start] === words[start]) start++
  while (end < most - start && old.at(-end - 1) === words.at(-end - 1)) end++
  return (editor) => {
    const { pos } = find(editor, old)
    type(words.slice(start, words.length - end), pos + start, pos + old.length - end)
  }
}

function editOf(step: Step, base: string[]): Edit {
  const [old = '', words = ''] = step.replace ?? step.replaceAll ?? []
  if (step.replace) return retype(old, words)
  if (step.replaceAll)
    return all(
      ...base
        .map(wordsOf)
        .filter((line) => line.includes(old))
        .map((line): Edit => (editor) => {
          const { pos } = find(editor, line)
          for (const { index } of [...line.matchAll(new RegExp(old, 'gu'))].toReversed())
            type(words, pos + index, pos + index + old.length)
        }),
    )
  const [at = step.deleteLine, added] = step.addLine ?? []
  const line = wordsOf(base[Number(at)] ?? '')
  if (added === undefined) return deleteBlock(line)
  const { kind, text, level, months } = blockOf(String(added))
  return (editor) => {
    const node = editor.schema.node(
      kind,
      { id: testId(), level, months: months?.join() },
      editor.schema.text(text),
    )
    editor.view.dispatch(editor.state.tr.insert(find(editor, line).after(1), node))
  }
}

/** Both orders in which the members can reach the server. */
function mergesOf({ base: lines, ours, theirs }: { base: string[]; ours: Step[]; theirs: Step[] }) {
  const base = fork(1)
  writeBlocks(base, frontOf(base), lines.map(blockOf))
  const side = (steps: Step[], id: number): Y.Doc =>
    edited(base, id, ...steps.map((step) => editOf(step, lines)))
  const [one, other] = [side(ours, 2), side(theirs, 3)]
  return [
    { own: one, first: other, steps: { own: ours, first: theirs }, ...threeWay(base, one, other) },
    { own: other, first: one, steps: { own: theirs, first: ours }, ...threeWay(base, other, one) },
  ]
}

test.each(cases.filter(({ merged }) => merged))('both edits hold: $name', (one) => {
  for (const { doc, conflicts } of mergesOf(one)) {
    expect(conflicts).toEqual([])
    expect(linesOf(doc)).toEqual(one.merged?.map(wordsOf))
  }
})

const count = (figures: string[], figure: string): number => figures.filter((one) => one === figure).length

/** The figures that a text has more often than both members' texts. */
function doubledFigures(doc: Y.Doc, sides: Y.Doc[]): string[] {
  const [own = [], ...others] = [doc, ...sides].map((one) => linesOf(one).join('\n').match(/\d+/gu) ?? [])
  return own.filter((figure) => others.every((figures) => count(figures, figure) < count(own, figure)))
}

test.each(cases.filter(({ merged }) => !merged))('each choice keeps its member’s words: $name', (one) => {
  for (const { doc, conflicts, own, first, steps } of mergesOf(one)) {
    const check = (wanted: Step[]): void => {
      const text = linesOf(doc).join('\n')
      for (const { replace, deleteLine = -1 } of wanted)
        if (replace) expect(text).toContain(replace[1])
        else expect(text).not.toContain(wordsOf(one.base[deleteLine] ?? '').slice(0, 8))
      expect(doubledFigures(doc, [own, first])).toEqual([])
      expect(fieldsIn(text)).toEqual([])
    }
    expect(conflicts).not.toEqual([])
    check(steps.first)
    for (const conflict of conflicts) applyChoice(doc, conflict, 'ours')
    check(steps.own)
  }
})
