/** What the relay sends to those who may not read History. */
import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import * as Y from 'yjs'
import { hasDigest } from '../../../client/sync/recovery/hasDigest.ts'
import { disableFormattingCleanup } from '../../../client/sync/yjs/formattingCleanup.ts'
import { BlockId, type PlanId } from '#shared/plan/ids.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { readDecisions, writeDecisions } from '#shared/text/decisions.ts'
import { comparableContent } from '#shared/text/digest.ts'
import { dismissNote, readNotes, writeNotes } from '#shared/text/draftNotes.ts'
import { BODY, FRONT, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { digestRequestFrame, MESSAGE } from '#shared/wire/messages.ts'
import { FIRST_SEED, sampled } from '../../harness/cases.ts'
import { InProcessRelay } from '../../harness/inProcessRelay.ts'
import type { Member } from '../../harness/members.ts'
import { Client, paragraphOf, ready } from '../../harness/rawClient.ts'

type Tapped = { client: Client; frames: Buffer[] }

function start(): InProcessRelay {
  const local = new InProcessRelay()
  onTestFinished(() => local.close())
  return local
}

/** A client whose document keeps deleted content, as an editor's undo history does. */
async function open(
  local: InProcessRelay,
  plan: PlanId,
  member: Member,
  schema: number | null = SCHEMA_VERSION,
  doc = new Y.Doc({ gc: false }),
): Promise<Tapped> {
  disableFormattingCleanup(doc)
  const socket = local.dial(plan, member, schema)
  const frames: Buffer[] = []
  socket.on('message', (frame: ArrayBuffer) => frames.push(Buffer.from(frame)))
  return { client: await ready(new Client(socket, doc)), frames }
}

const saved = (client: Client): Promise<void> => client.until(() => client.acked === client.sent)

/** The relay's digest, which follows all updates that it has sent. */
async function digestFor({ client, frames }: Tapped): Promise<Uint8Array> {
  const { digests } = client
  client.raw(digestRequestFrame())
  await client.until(() => client.digests > digests)
  return frames.findLast(([type]) => type === MESSAGE.digest)?.subarray(2) ?? expect.fail('no digest')
}

const wordsIn = (text: string | Buffer[]): string[] =>
  (typeof text === 'string' ? text : Buffer.concat(text).toString()).match(/〖\d+〗/gu) ?? []

const EDITS = ['paragraph', 'type', 'link', 'clear', 'remove', 'attribute', 'front'] as const
type Edit = readonly [kind: (typeof EDITS)[number], place: number]

function edit(doc: Y.Doc, [kind, place]: Edit, word: string): void {
  const body = doc.getXmlFragment(BODY)
  const at = place % Math.max(1, body.length)
  const block = body.get(at)
  if (kind === 'front') return void doc.getMap(FRONT).set('letterhead', word)
  if (kind === 'paragraph' || !(block instanceof Y.XmlElement)) return body.insert(0, [paragraphOf(word)])
  if (kind === 'remove') return body.delete(at)
  if (kind === 'attribute') return block.setAttribute('lead', word)
  const text = block.get(0)
  if (!(text instanceof Y.XmlText)) return
  if (kind === 'clear') text.delete(0, text.length)
  else
    text.insert(text.length, kind === 'link' ? '链接' : word, kind === 'link' ? { link: { href: word } } : {})
}

/** Each turn is one writer's backlog. She has not seen the other's last one if it is `concurrent`. */
const turns = fc.array(
  fc.record({
    edits: fc.array(fc.tuple(fc.constantFrom(...EDITS), fc.nat(3)), { minLength: 1, maxLength: 5 }),
    isConcurrent: fc.boolean(),
  }),
  { minLength: 2, maxLength: 6 },
)

test('[W20] readers get the present text, and no word that was gone when they asked', async () => {
  const local = start()
  const [member, reader] = [local.member('member'), local.member('reader')]
  const history = fc.property(turns, async (steps) => {
    const plan = await local.plan('一、工作目标\n')
    const watcher = await open(local, plan, reader)
    const absent = await open(local, plan, reader, null)
    absent.client.close()
    const docs = [new Y.Doc({ gc: false }), new Y.Doc({ gc: false })]
    const author = (turn: number) =>
      open(local, plan, turn % 2 ? member : local.chair, SCHEMA_VERSION, docs[turn % 2])
    const shown = new Set<string>()
    let count = 0
    let present = ''
    for (const [turn, { edits, isConcurrent }] of steps.entries()) {
      const doc = docs[turn % 2] ?? expect.fail()
      if (turn < 2 || !isConcurrent) (await author(turn)).client.close()
      for (const one of edits) edit(doc, one, `〖${count++}〗`)
      const writer = await author(turn)
      await saved(writer.client)
      writer.client.close()
      present = comparableContent(doc)
      for (const word of wordsIn(present)) shown.add(word)
    }
    expect(hasDigest(watcher.client.doc, await digestFor(watcher))).toBe(true)
    expect(wordsIn(watcher.frames).filter((word) => !shown.has(word))).toEqual([])
    const late = [await open(local, plan, reader), await open(local, plan, reader, null, absent.client.doc)]
    for (const { frames } of late) expect(new Set(wordsIn(frames))).toEqual(new Set(wordsIn(present)))
    for (const { client } of [watcher, ...late]) {
      expect([comparableContent(client.doc), client.refused]).toEqual([present, []])
      client.close()
    }
  })
  await fc.assert(history, { seed: FIRST_SEED, numRuns: sampled(20, 1_000) })
})

test('[W20] notes and former names reach only writers, and a new writer’s copy is replaced', async () => {
  const local = start()
  const plan = await local.plan('一、工作目标\n走访由林晓负责。\n')
  const writer = await open(local, plan, local.chair)
  const { doc } = writer.client
  const early = await open(local, plan, local.member('delegate'))
  writeNotes(doc, [{ block: BlockId.parse('b1'), kind: 'result', text: '〖1〗', quote: '〖2〗' }])
  dismissNote(doc, readNotes(doc)[0]?.key ?? '')
  writeDecisions(doc, decisionsOf(['林晓', '周平'].map((name) => ({ about: 'name', name }))))
  // 0.9 had a name in the key, which outlives its value.
  const oldKey = `verdict.1.name ${Array.from('孙梅', (unit) => unit.charCodeAt(0).toString(36)).join('_')}`
  doc.getMap('front').set(oldKey, 'right')
  doc.getMap('front').delete(oldKey)
  await saved(writer.client)
  const late = await open(local, plan, local.member('reader'))
  for (const one of [early, late]) {
    expect(hasDigest(one.client.doc, await digestFor(one))).toBe(true)
    expect(wordsIn(one.frames)).toEqual([])
    expect(['周平', oldKey].filter((words) => Buffer.concat(one.frames).includes(words))).toEqual([])
    expect(Object.values(readDecisions(one.client.doc) ?? {})).toEqual([{ about: 'name', name: '林晓' }])
  }

  // The worker's replica is whole again, and her copy neither changes the text nor passes for it.
  const promoted = await open(local, plan, local.member('member'), SCHEMA_VERSION, late.client.doc)
  await saved(promoted.client)
  const digest = await digestFor(promoted)
  expect([hasDigest(doc, digest), hasDigest(promoted.client.doc, digest)]).toEqual([true, false])
  expect(readNotes((await local.store.texts.load(plan)).doc)).toMatchObject([{ text: '〖1〗' }])
})
