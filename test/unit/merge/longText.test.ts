import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { isOversized, type SuggestingDraft } from '#shared/documents/review/draft.ts'
import { MAX_SUGGESTED_LENGTH } from '#shared/plan/validation/limits.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { createNode, textOf } from '#shared/text/merge/node.ts'
import { spliceText } from '#shared/text/merge/splice.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { BODY } from '#shared/text/schema.ts'
import { typed } from '../../harness/merge/prose.ts'
import { fork } from '../../harness/merge/replicas.ts'

/** More than a call takes as arguments. */
const LONG = '文'.repeat(150_000)

function draftWith(text: string): SuggestingDraft {
  const doc = typed(1, fork(1), ['开展培训。'])
  const base = readTree(doc).body
  const paragraph = (doc.getXmlFragment(BODY).get(0) as Y.XmlElement).get(0) as Y.XmlText
  paragraph.insert(2, text)
  return { id: 'draft', base, doc }
}

test('a very long insertion is one change', () => {
  const { base, doc } = draftWith(LONG)
  const changes = changesBetween(base, readTree(doc).body)
  expect(changes.map(({ to }) => to.map(textOf))).toEqual([[`开展${LONG}培训。`]])
})

test('a very long wording is written into its block', () => {
  expect(textOf(spliceText(createNode('paragraph'), [{ from: 0, to: 0, text: LONG }]))).toBe(LONG)
})

test('a draft is oversized if it adds too much text, in one block or in many', () => {
  expect(isOversized(draftWith(LONG.slice(0, MAX_SUGGESTED_LENGTH)))).toBe(false)
  const draft = draftWith(LONG.slice(0, MAX_SUGGESTED_LENGTH + 1))
  expect(isOversized(draft)).toBe(true)
  expect(isOversized({ ...draft, base: readTree(draft.doc).body })).toBe(false)
  const paragraphs = Array.from({ length: 60 }, () => LONG.slice(0, 1_000))
  expect(isOversized({ id: 'draft', base: [], doc: typed(1, fork(1), paragraphs) })).toBe(true)
})
