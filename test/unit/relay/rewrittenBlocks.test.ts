import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { recordChunks } from '../../../server/store/history/blockLog.ts'
import { traceChanges } from '../../../server/store/history/traceJob.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { docOfFile } from '../../fixtures/formattedPlan.ts'
import { Writer } from '../../harness/merge/words.ts'
import { newId } from '../../harness/testApp.ts'

const CHARACTERS = '工会组织职工活动开展学习'
const USERS = [newId(), newId()].map((id) => UserId.parse(id))

test('[W15] every run of a block that was rewritten many times has an author', () => {
  const unnamed = Array.from({ length: 30 }, (_, index) => index + 1).filter((seed) => {
    const writer = new Writer(seed)
    const doc = docOfFile(`${CHARACTERS}，${CHARACTERS}。`)
    const [text] = doc.getXmlFragment('body').createTreeWalker((node) => node instanceof Y.XmlText)
    if (!(text instanceof Y.XmlText)) throw new Error('no text')
    const start = { plan: PlanId.parse(newId()), updates: [Y.encodeStateAsUpdate(doc)] }
    const [before = null] = blocksOfDoc(doc).blocks
    const updates: Uint8Array[] = []
    doc.on('update', (update: Uint8Array) => updates.push(update))
    for (let turn = 0; turn < 40; turn++) {
      text.delete(writer.between(0, text.length - 1), 1)
      text.insert(writer.between(0, text.length), writer.oneOf(Array.from(CHARACTERS)))
    }
    const [after = null] = blocksOfDoc(doc).blocks
    const authors = updates.map(() => writer.oneOf(USERS))
    const chunks = recordChunks({ from: 1, start, updates, authors, times: [] })
    const [blame] = traceChanges({ chunks, changes: [{ before, after }] })
    return [blame?.wrote, blame?.deleted].some((users) => !users?.length || users.includes(null))
  })
  expect(unnamed).toEqual([])
})
