/** Suggestions from each source meet a later text, in any order. */
import { expect } from 'vitest'
import type * as Y from 'yjs'
import { EventId } from '#shared/plan/ids.ts'
import type { Thread } from '#shared/record/threads.ts'
import { anchorOn } from '#shared/text/anchors.ts'
import { applySuggestion } from '#shared/writing/merge/accept.ts'
import { takeBackSuggestion, wordingIn } from '#shared/writing/merge/takeBack.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { basedOn } from '#shared/text/merge/applying/wording.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { changeFaults, printBody, property, randomPlan, report, shuffled } from '../harness/merge/changes.ts'
import { fork } from '../harness/merge/replicas.ts'
import { WORD, type Writer } from '../harness/merge/words.ts'
import { linesOf, SOURCES, SuggestedPlan } from '../harness/suggesting.ts'
import { ReviewedPlan } from '../harness/wordReview.ts'

type Body = readonly Node[]
/** Makes suggestions on `doc`, towards `wanted` if the source can. */
type Source = (doc: Y.Doc, wanted: Y.Doc, writer: Writer) => ReviewedPlan | Promise<ReviewedPlan>

const quickForm: Source = (doc, _, writer) => {
  const plan = new ReviewedPlan(doc, false)
  const source = passagesOfDoc(doc)
  const places = source.passages.flatMap(({ text }, passage) =>
    [...text.matchAll(WORD)].slice(0, 1).map(({ index, 0: word }) => ({
      from: { passage, offset: index },
      to: { passage, offset: index + word.length },
    })),
  )
  for (const [index, span] of shuffled(places, writer).slice(0, 8).entries()) {
    const anchor = anchorOn(source, span)
    if (anchor === null) continue
    const suggestion = (index % 2 === 0 ? anchor.quote : '') + writer.word()
    const body = { kind: 'comment', text: '', suggestion, ...basedOn(doc, anchor) } as const
    plan.post({ id: EventId.parse(`${index}`.padStart(22, 'e')), body }, 'delegate')
  }
  return plan
}

function accepted(doc: Y.Doc, threads: readonly Thread[]): { body: Body; outcomes: string[] } {
  const copy = fork(99, doc)
  const outcomes = threads.map((thread) => applySuggestion(copy, thread).outcome)
  return { body: readTree(copy).body, outcomes }
}

const isInTheWay = (outcome: string): boolean => outcome !== 'applied' && outcome !== 'unchanged'

for (const [name, source, test] of [
  ['the quick form', quickForm, 4],
  ['建议模式', SOURCES.建议模式, 5],
  ['a Word review', SOURCES.Word, 4],
  ['a pasted part', SOURCES.paste, 3],
] as const)
  property({
    regressions: [1045, 1152, 1636, 20013, 20073, 20166, 20277, 30016, 30274, 30468, 20261213, 20261309],
    title: `suggestions from ${name} agree in any order, and leave colleagues’ words alone or change nothing`,
    test,
    soak: 1_000,
    async run(seed, counts) {
      const { writer, base, edited } = randomPlan(seed)
      const [wanted, current] = [edited(base), edited(base)]
      const { suggestions } = await source(fork(98, base.doc), wanted.doc, writer)

      const all = accepted(base.doc, suggestions)
      for (const order of [suggestions, suggestions.toReversed(), shuffled(suggestions, writer)]) {
        const { body, outcomes } = accepted(base.doc, order)
        const differs = printBody(body).join() !== printBody(all.body).join()
        const faults = [...outcomes.filter(isInTheWay), ...(differs ? ['the order matters'] : [])]
        expect(
          report(faults, { base: base.body, wanted: wanted.body, first: all.body, body }, wanted),
        ).toBeNull()
      }
      const isWanted = source !== SOURCES.建议模式 || linesOf(all.body).join() === linesOf(wanted.body).join()
      expect(
        report(
          isWanted ? [] : ['another text'],
          { base: base.body, wanted: wanted.body, result: all.body },
          wanted,
        ),
      ).toBeNull()

      for (const thread of suggestions) {
        const { body, outcomes } = accepted(current.doc, [thread])
        const texts = {
          base: base.body,
          wanted: accepted(base.doc, [thread]).body,
          current: current.body,
          result: body,
        }
        counts[outcomes.some(isInTheWay) ? 'refused' : 'applied']++
        if (outcomes.some(isInTheWay)) expect(body).toEqual(current.body)
        else expect(report(changeFaults(texts), texts, wanted, current)).toBeNull()
      }
    },
  })

property({
  regressions: [8],
  title: 'an accepted suggestion is found in the text, and taking it back restores the text',
  test: 4,
  soak: 300,
  run(seed, counts) {
    const { base, edited } = randomPlan(seed)
    for (const thread of SOURCES.建议模式(fork(98, base.doc), edited(base).doc).suggestions) {
      const doc = fork(99, base.doc)
      const wording = (): string => wordingIn(doc, readTree(doc), thread)
      expect(wording()).toBe('before')
      applySuggestion(doc, thread)
      expect(wording()).toBe('suggested')
      expect(takeBackSuggestion(doc, thread)).toBe(true)
      expect(printBody(readTree(doc).body)).toEqual(printBody(base.body))
      counts.applied++
    }
  },
})

property({
  regressions: [4572, 20088, 20722],
  knownFaults: Object.fromEntries(
    [1174, 1530, 4574, 30101].map((seed) => [
      seed,
      'an uncontested suggestion of a draft is refused as changed',
    ]),
  ),
  maxRefused: 0.3,
  title: 'a draft that is submitted after colleagues’ edits keeps theirs, unless it is marked as contested',
  test: 8,
  soak: 2_000,
  run(seed, counts) {
    const { base, edited } = randomPlan(seed)
    const [draft, current] = [edited(base, 1), edited(base)]
    const plan = new SuggestedPlan(fork(98, current.doc), { id: 'draft', base: base.body, doc: draft.doc })
    plan.submit()
    const { body: result, outcomes } = accepted(plan.doc, plan.suggestions)
    const texts = { base: base.body, wanted: draft.body, current: current.body, result }
    const isContested = plan.suggestions.some(({ fromDraft }) => fromDraft?.contested)
    counts[isContested ? 'refused' : 'applied']++
    if (isContested) return
    expect(report([...outcomes.filter(isInTheWay), ...changeFaults(texts)], texts, draft, current)).toBeNull()
  },
})
