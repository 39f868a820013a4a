/** Plants the secrets of secrets.ts in a committee's plans, as its people would. */
import { randomBytes } from 'node:crypto'
import { expect } from 'vitest'
import * as Y from 'yjs'
import { sealStamp } from '#shared/documents/review/stamp.ts'
import { newFileKey } from '#shared/documents/review/stampKeys.ts'
import { Attachment } from '#shared/plan/files/file.ts'
import type { PreparedFile } from '#shared/plan/files/prepareFile.ts'
import { type EventId, PlanId } from '#shared/plan/ids.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import type { WordStamp } from '#shared/reading/inputs/docx/stamp.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { StampedPlanEvent } from '#shared/record/events.ts'
import { writeNotes } from '#shared/text/draftNotes.ts'
import { writeWarnings } from '#shared/text/factWarnings.ts'
import { createConflict } from '#shared/text/merge/merging/conflict.ts'
import { BODY, FRONT, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { elementOf, writeBlocks } from '#shared/text/toDoc.ts'
import { nodesOfBlocks } from '#shared/text/toNodes.ts'
import { post } from '../../harness/adoption.ts'
import { correctable, correctIn } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'
import { imageNode } from '../../harness/images.ts'
import { reported } from '../../harness/progress.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { newId, type Visitor } from '../../harness/testApp.ts'
import { Received } from './received.ts'
import { FORMER_OWNER, IMAGES, pdfOf, WORDS } from './secrets.ts'
import { stampsIn, unpack } from './unpack.ts'

/** `first` is its first update, which a device that was away still has. */
export type Plan = { id: PlanId; first: Uint8Array }

export async function createPlan(chair: Visitor, words: string, images: PreparedFile[] = []): Promise<Plan> {
  const source = `2026年职工之家建设方案\n一、工作目标\n1、新建兴趣小组6个。（60分）\n2、职工满意率达到90%。（40分）\n二、月程安排\n三月份：\n举办${words}健步走，经费2000元（负责人：王敏）\n`
  const [id, doc] = [PlanId.parse(newId()), new Y.Doc()]
  const { front, blocks } = readSource(source, testId)
  writeBlocks(doc, front, blocks, [...nodesOfBlocks(blocks), ...images.map(imageNode)])
  const first = Y.encodeStateAsUpdate(doc)
  await chair.send('POST', '/plans', { id, first: Buffer.from(first).toString('base64') })
  for (const image of images) await chair.app.store.files.add(id, image)
  return { id, first }
}

/** Edits offline, in a document that keeps deleted words as an editor's does, and then sends the backlog. */
export async function edit(writer: Visitor, plan: PlanId, change: (doc: Y.Doc) => void): Promise<void> {
  const device = new Received(writer.app, '', { cookie: writer.cookie })
  const doc = new Y.Doc({ gc: false })
  for (const step of [change, () => undefined]) {
    const client = await device.connect(plan, 'editing', SCHEMA_VERSION, doc)
    if (client === null) throw new Error('the writer has no socket')
    await client.until(() => client.acked === client.sent)
    client.close()
    step(doc)
  }
}

/** Adds a first line, and returns its block. */
export function addLine(doc: Y.Doc, words: string): string {
  const [line, block] = [paragraphOf(words), testId()]
  line.setAttribute('id', block)
  doc.getXmlFragment(BODY).insert(1, [line])
  return block
}

export const deleteLines = (doc: Y.Doc, count = 1): void => doc.getXmlFragment(BODY).delete(1, count)

/** Leaves former words in the log and in a version. */
export async function writeAndDelete(writer: Visitor, plan: PlanId): Promise<void> {
  await writer.app.store.files.add(plan, IMAGES.deleted)
  await edit(writer, plan, (doc) => {
    // A goal, because the typed plan leaves out prose.
    addLine(doc, `新建${WORDS.deleted}小组3个，由${FORMER_OWNER}负责。`)
    doc.getXmlFragment(BODY).insert(1, [elementOf(imageNode(IMAGES.deleted))])
    doc.getMap(FRONT).set('letterhead', WORDS.overwritten)
    writeDecisions(doc, decisionsOf([{ about: 'name', name: FORMER_OWNER }]))
  })
  await writer.send('POST', `/plans/${plan}/versions`, { kind: 'named', name: WORDS.versionName })
  await edit(writer, plan, (doc) => {
    deleteLines(doc, 2)
    doc.getMap(FRONT).set('letterhead', '青杨路小学工会')
  })
}

/** Corrections keep the words that they were about: those of one that still applies, and of one that has lapsed. */
export async function correctAndReword(writer: Visitor, plan: PlanId): Promise<void> {
  await edit(writer, plan, (doc) => {
    const [goal] = correctable(doc)
    const text = goal?.get(0)
    if (!(text instanceof Y.XmlText)) throw new Error('the plan has no goal')
    const former = `由王敏负责，新建${WORDS.correctedGoal}`
    text.delete(0, '新建'.length)
    text.insert(0, former)
    correctIn(doc, goal, { value: 7, owners: [WORDS.correctedOwner] })
    text.delete(0, former.length)
    text.insert(0, '新建')
    const stored = JSON.stringify(goal?.getAttributes())
    expect([stored, stored]).toEqual(
      [WORDS.correctedGoal, WORDS.correctedOwner].map((one) => expect.stringContaining(one)),
    )
  })
}

/** What a member leaves while others are watching: words that were never in the text, notes and a conflict. */
export async function returnFromOffline(writer: Visitor, plan: PlanId): Promise<void> {
  await edit(writer, plan, (doc) => {
    addLine(doc, WORDS.backlog)
    deleteLines(doc)
    writeNotes(doc, [{ block: testId(), kind: 'result', text: WORDS.draftNote, quote: '' }])
    const text = WORDS.factWarning
    writeWarnings(doc, [{ before: { kind: 'name', text, key: text, clause: text } }])
  })
  const conflict = createConflict({ kind: 'text', base: WORDS.conflict, ours: WORDS.conflict, theirs: '' })
  await post(writer, plan, { kind: 'conflict-opened', conflict, theirsBy: [] })
}

/**
 * The stamps of Word files that are handed around: the server's export of the hidden draft, and for each plan one
 * that a device sealed offline, with words that never reached the server and were deleted in Word.
 */
export async function handAround(
  chair: Visitor,
  base: string,
  draft: PlanId,
  open: PlanId[],
): Promise<WordStamp[]> {
  const publicKey = (await chair.me()).committee.stampKey
  const file = await new Received(chair.app, base, { cookie: chair.cookie }).fetch(
    'docx',
    `/api/plans/${draft}/export/docx?comments=true&internalComments=true`,
  )
  const [exported] = stampsIn(unpack(file))
  if (publicKey === undefined || exported === undefined) throw new Error('Word files have no stamp')
  const seal = (plan: PlanId): WordStamp =>
    sealStamp(plan, JSON.stringify(WORDS.stamped), newFileKey(plan, { publicKey, random: randomBytes(32) }))
  return [exported, ...[draft, ...open].map(seal)]
}

/** Comments on a line that is deleted afterwards, so that only the comment has its words. */
export async function commentOnDeleted(
  writer: Visitor,
  plan: PlanId,
  quote: string,
  fields: { text: string; internal?: true },
): Promise<EventId> {
  let block = ''
  await edit(writer, plan, (doc) => void (block = addLine(doc, quote)))
  const body = { kind: 'comment', anchor: { block, quote }, ...fields }
  const answer = await writer.send('POST', `/plans/${plan}/events`, { id: newId(), body })
  await edit(writer, plan, deleteLines)
  return answer.as(StampedPlanEvent).id
}

/** Reports with files: a private one, one that is corrected, one that is partly erased, and a shared one. */
export async function report(chair: Visitor, writer: Visitor, plan: PlanId): Promise<string[]> {
  const hashes: string[] = []
  const attach = async (name: string, content = String(hashes.length)): Promise<Attachment[]> => {
    const file = pdfOf(content)
    await writer.app.store.files.add(plan, file)
    hashes.push(file.hash)
    return [Attachment.parse({ ...file, name: `${name}.pdf` })]
  }
  const adds = { title: WORDS.addedWork, section: null, unplanned: true }
  const files = await attach(WORDS.attachmentName, WORDS.attachment)
  await post(writer, plan, reported({ adds, status: 'done', note: WORDS.report, files }))
  const shared = await attach(WORDS.sharedName, WORDS.sharedAttachment)
  await post(writer, plan, reported({ spent: 1, files: shared, audience: 'everyone' }))
  const replaced = await post(writer, plan, reported({ spent: 2, files: await attach(WORDS.replacedName) }))
  const content = { date: '2026-01-08', spent: 2, files: shared, audience: 'everyone' } as const
  await post(writer, plan, { kind: 'report-corrected', report: replaced.id, content })
  const { id } = await post(
    writer,
    plan,
    reported({ spent: 3, note: '删去', files: await attach(WORDS.remainingName) }),
  )
  await post(writer, plan, { kind: 'content-erased', item: id, fields: ['content.note'], files: [] })
  const { id: row } = await post(chair, plan, { kind: 'criterion-added', text: '建家', points: 10 })
  await post(writer, plan, { kind: 'score-explained', row, files: await attach(WORDS.evidenceName) })
  return hashes.slice(0, 2)
}
