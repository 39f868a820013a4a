/** Changes of prose whose words repeat: a question is asked if words have moved, and not because they recur. */
import { describe, expect, test } from 'vitest'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { at, textOf } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { PROSE_PLANS } from '../fixtures/prosePlans.ts'
import { scenario } from '../harness/cases.ts'
import { shuffled } from '../harness/merge/changes.ts'
import { documentsOf, linesOf } from '../harness/merge/prose.ts'
import { threeWay } from '../harness/merge/replicas.ts'
import { restoreAfterAddition, restoreDeleted } from '../harness/merge/restoring.ts'
import { Writer } from '../harness/merge/words.ts'

const clausesOf = (line: string): string[] => line.split(/(?<=，|, )/u)

test('a new paragraph with "summary" does not stop 恢复这处 of one with "summer"', () => {
  const lines = ['Events', 'Hold a summer picnic.', 'Reports', 'Publish a summary of costs.']
  expect(restoreDeleted(lines.slice(0, 3), 1, lines.toSpliced(1, 1))).toEqual(lines)
})

describe.each(Object.entries(PROSE_PLANS))('%s prose', (language, plan) => {
  test('恢复这处 asks in at most 3 of 100 cases after an unrelated paragraph was added', () => {
    const outcomes = Array.from({ length: 100 }, (_, index) => {
      const lines = shuffled(plan, new Writer(index + 1000))
      return restoreAfterAddition(index + 1, lines.slice(0, 6), lines.slice(6))
    })
    expect(outcomes).not.toContain('wrong')
    expect(outcomes.filter((outcome) => outcome === 'asked').length).toBeLessThanOrEqual(3)
  })

  scenario({
    title: `恢复这处 never repeats a clause that was pasted elsewhere, in ${language}`,
    test: 30,
    soak: 1000,
    run(seed) {
      const writer = new Writer(seed)
      const lines = shuffled(plan, writer)
      const [index, target] = [writer.between(0, 10), writer.between(0, 10)]
      const [clause, rest] = [writer.oneOf(clausesOf(at(lines, index))).trim(), lines.toSpliced(index, 1)]
      for (const later of [
        rest.with(target, `${rest[target]} ${clause}`),
        rest.toSpliced(target, 0, clause),
      ]) {
        const result = restoreDeleted(lines, index, later) ?? later
        expect(result.filter((line) => line.includes(clause))).toHaveLength(1)
      }
    },
  })

  scenario({
    title: `edits of different paragraphs merge and apply without a question, in ${language}`,
    test: 30,
    soak: 1000,
    run(seed) {
      const writer = new Writer(seed)
      const [first = '', second = '', ...lines] = shuffled(plan, writer)
      const editOf = (line: string, fresh: string): ((text: string[]) => string[]) => {
        const reworded = at(clausesOf(line), 0) + at(clausesOf(fresh), 1)
        const wanted = writer.oneOf([[], [line, fresh], [reworded], clausesOf(line)])
        return (text) => text.flatMap((one) => (one === line ? wanted : one))
      }
      const [ours, theirs] = [
        editOf(writer.oneOf(lines.slice(0, 4)), first),
        editOf(writer.oneOf(lines.slice(5)), second),
      ]
      const [base, own, current] = documentsOf(lines, ours(lines), theirs(lines))
      const { doc, conflicts } = threeWay(base, own, current)
      expect([linesOf(doc), conflicts]).toEqual([ours(theirs(lines)), []])
      const result = applyChanges(
        changesBetween(readTree(base).body, readTree(own).body),
        readTree(current).body,
      )
      expect('body' in result ? result.body.map(textOf) : result.outcome).toEqual(ours(theirs(lines)))
    },
  })
})
