import { describe, expect, test } from 'vitest'
import type * as Y from 'yjs'
import { reviewText } from '#shared/documents/lastLook/lastLook.ts'
import { unchangedPassages } from '#shared/documents/lastLook/unchangedPassages.ts'
import { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { trackedIn } from '#shared/plugins/year/progress/tracked.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import type { CommentDecision } from '#shared/record/consultation.ts'
import { anchorOn, anchorOnSection } from '#shared/text/anchors.ts'
import { dismissNote, readNotes, writeNotes } from '#shared/text/draftNotes.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { withDigest } from '#shared/text/sectionText.ts'
import { docOfFile } from '../../fixtures/formattedPlan.ts'

const ID = 'a'.repeat(22)
const PLAN =
  '青禾中学工会2027年工作计划\n一、经费\n全年经费合计45000元，由工会统一支出。\n二、月程安排\n三月份：\n1、春游\n2、读书会'
const review = (text: string) => reviewText(docOfFile(text), '2027-01-09')
const trackedRows = (frozen: FrozenPlan) =>
  trackedIn({ id: PlanId.parse(ID), frozen, adoptedOn: '2027-01-09' }).rows

test('a period that ends before the meeting is named', () => {
  expect(review(PLAN).endedIn).toBeNull()
  expect(review(PLAN.replace('2027', '2026')).endedIn).toBe('2026-12')
})

describe('the signing date', () => {
  test.each([
    ['2027年3月1日', '2027年1月9日'],
    ['二〇二七年三月十五日', '二〇二七年一月九日'],
    ['二○二六年十二月二十日', '二○二七年一月九日'],
    ['2026.12.20', '2027.1.9'],
    ['2026-12-20', '2027-01-09'],
    ['２０２７年３月１日', '２０２７年１月９日'],
    ['2026年11月', '2027年1月'],
    ['民國115年12月1日', '116年1月9日'],
    ['20xx年x月x日', '2027年1月9日'],
    ['March 1, 2027', 'January 9, 2027'],
    ['1st March 2027', '9 January 2027'],
  ])('%s becomes the meeting’s in its own style', (signed, replacement) => {
    expect(review(`${PLAN}\n\n青禾中学工会\n${signed}`)).toMatchObject({
      signingDate: { replacement },
      blanks: [],
    })
  })

  test.each(['2027年1月9日', '二〇二七年一月九日', '2027年1月', ''])(
    '“%s” agrees with the meeting',
    (signed) => {
      expect(review(`${PLAN}\n\n青禾中学工会\n${signed}`).signingDate).toBeNull()
    },
  )
})

test('clutter and blanks have rows of their own, and what will be tracked is listed', () => {
  const { clutter, blanks, others, frozen } = review(
    `加入收藏 | 设为首页\n${PLAN}\n三、要求\nxx小组于20xx年按排落实。`,
  )
  expect(clutter.map(({ text }) => text)).toEqual(['加入收藏 | 设为首页'])
  expect(blanks.map(({ text }) => text)).toEqual(['xx', '20xx年'])
  expect(others.map(({ kind }) => kind)).toEqual(['wrong-word'])
  expect(
    trackedRows(frozen)
      .filter(({ item }) => item)
      .map(({ title }) => title),
  ).toEqual(['春游', '读书会'])
})

test.each([
  ['春游3000元，图书2000元，合计6000元。', 'total'],
  ['青禾中学工会\n20027年3月1日', 'no-such-day'],
  ['于202年3月1日报名。', 'no-such-day'],
])('a wrong fact is not counted among matters of style: %s', (text, kind) => {
  const { facts, others } = review(`${PLAN}\n三、其他\n${text}`)
  expect(facts.map((fact) => fact.kind)).toEqual([kind])
  expect(others.map((other) => other.kind)).not.toContain(kind)
})

test.each(['20027年3月1日', '２００２７年３月１日', '202年3月1日', '20027.3.1'])(
  'the signing date %s is flagged, and not tracked',
  (date) => {
    for (const before of ['\n三、措施\n办好食堂。\n青禾中学工会', '\n青禾中学工会', '']) {
      const { signingDate, frozen } = review(`${PLAN}${before}\n${date}`)
      expect(signingDate?.text).toBe(date)
      expect(trackedRows(frozen).filter(({ title }) => /[2２]|工会$/u.test(title))).toEqual([])
    }
  },
)

test.each([
  ['四是利用五\n\n一、五四等节日开展活动。', [['\n\n', '']]],
  [
    '工会委员分头走访，做到每\n  月一次，关心外来职工\n的生活。',
    [
      ['\n  ', ''],
      ['\n', ''],
    ],
  ],
  ['The committee will organise a selection of clubs for the\nstaff.', [['\n', ' ']]],
  ['办好食堂。\n\n改善宿舍。', undefined],
])('line breaks inside a sentence are offered for joining: %j', (text, places) => {
  const { splits } = review(`${PLAN}\n三、措施\n${text}`)
  expect(splits?.places.map((place) => [place.text, place.replacement])).toEqual(places)
})

test.each(['', '全年活动安排表\n', '附件：活动安排\n'])(
  'a signature is found before a long table: %s',
  (caption) => {
    const rows = Array.from({ length: 12 }, (_, month) => `| ${month + 1}月 | 走访 |`).join('\n')
    const table = `| 月份 | 工作 |\n|---|---|\n${rows}`
    const { signingDate, frozen } = review(`${PLAN}\n\n青禾中学工会\n2027年3月1日\n${caption}${table}`)
    expect(signingDate?.text).toBe('2027年3月1日')
    expect(frozen.document.blocks.filter(({ type }) => type === 'signature')).toHaveLength(2)
  },
)

describe('an answered comment', () => {
  const PASSAGE = 2
  /** Whether a comment on 45000 is listed after this edit of its paragraph. */
  function isListed(
    text: string,
    decision: CommentDecision,
    edit: (paragraph: Y.XmlText) => void = () => undefined,
    more = {},
  ): boolean {
    const doc = docOfFile(PLAN)
    const source = passagesOfDoc(doc)
    const anchor = anchorOn(source, {
      from: { passage: PASSAGE, offset: 6 },
      to: { passage: PASSAGE, offset: 11 },
    })
    for (const [paragraph, { passage }] of source.pieces) if (passage === PASSAGE) edit(paragraph)
    const [id, author] = [EventId.parse(ID), UserId.parse(ID)]
    const thread = { id, author, at: 0, text, anchor, replies: [], resolved: true, ...more }
    const answers = new Map([[id, { decision, text: '', author, at: 0 }]])
    return unchangedPassages(doc, [thread], answers).length === 1
  }
  const CORRECTION = '合计不对，应为42000元'

  test('is listed while it is accepted and its passage reads the same', () => {
    expect(isListed(CORRECTION, 'accepted')).toBe(true)
    expect(isListed('请写明用途', 'partly-accepted')).toBe(true)
    expect(isListed(CORRECTION, 'rejected')).toBe(false)
  })

  test('is settled by an edit of its words', () => {
    expect(
      isListed(CORRECTION, 'accepted', (paragraph) =>
        paragraph.applyDelta([{ retain: 7 }, { delete: 1 }, { insert: '2' }]),
      ),
    ).toBe(false)
  })

  test.each([
    ['约45000', 6, '约'],
    ['45000余', 11, '余'],
  ])('is settled by applying %s, which only adds to its words', (suggestion, at, added) => {
    const accepted = { author: ID, at: 0 }
    expect(
      isListed('', 'accepted', (paragraph) => paragraph.insert(at, added), { suggestion, accepted }),
    ).toBe(false)
    expect(isListed('', 'partly-accepted', undefined, { suggestion })).toBe(true)
  })

  test('is settled by any edit of their line', () => {
    expect(isListed('请写明用途', 'accepted', (paragraph) => paragraph.insert(12, '（用于活动）'))).toBe(
      false,
    )
    expect(isListed(CORRECTION, 'accepted', (paragraph) => paragraph.insert(0, '本会'))).toBe(false)
  })
})

test('an accepted comment on a section, or on the whole text, is listed until that changes', () => {
  const doc = docOfFile(PLAN)
  const source = passagesOfDoc(doc)
  const author = UserId.parse(ID)
  const comments = ['请再精简', '请写明用途', '再加一项', '经费应为42000元']
  const threads = [0, 1, 3, 1].flatMap((at, index) =>
    source.passages.slice(at, at + 1).map((passage) => ({
      id: EventId.parse(String(index).repeat(22)),
      author,
      at: 0,
      text: comments[index] ?? '',
      anchor: withDigest(anchorOnSection(passage), doc),
      replies: [],
      resolved: true,
    })),
  )
  const answers = new Map(
    threads.map(({ id }) => [id, { decision: 'accepted', text: '', author, at: 0 } as const]),
  )
  const listed = (): string[] => unchangedPassages(doc, threads, answers).map(({ comment }) => comment)
  expect(listed()).toEqual(comments)
  for (const [paragraph, { passage }] of source.pieces) if (passage === 2) paragraph.insert(0, '用于活动的')
  expect(listed()).toEqual(['再加一项'])
})

test('undecided work has a row, and the goals are left to 检查', () => {
  const { facts, others } = review(
    `${PLAN}（待定）\n三、工作目标\n1、新建社团3个（王芳负责，6月底前）\n2、发展会员20名。`,
  )
  expect(facts.map(({ kind }) => kind)).toEqual(['pending'])
  expect([...new Set(others.map(({ quote }) => quote))]).toEqual(['新建社团3个', '发展会员20名'])
})

test('a goal in prose needs no confirming, and a line that was not taken is no place to check', () => {
  expect(
    review(`${PLAN}\n三、措施\n今年力争发展会员20名。\n4/9 举办棋赛`).others.map(({ kind }) => kind),
  ).toEqual([])
})

test.each([
  ['', []],
  ['，做好2005年帮扶工作', ['做好2005年帮扶工作']],
])('a year that a draft’s note asks about is flagged once, also after its review: %j', (more, stale) => {
  const doc = docOfFile(`${PLAN}\n三、依据\n根据学校党支部2009年工作意见${more}。`)
  const noted = blocksOfDoc(doc).blocks.slice(-1)
  writeNotes(
    doc,
    noted.map(({ id }) => ({ block: id, kind: 'review', quote: '2009年工作意见', text: '请核对' })),
  )
  const flagged = (): string[] => reviewText(doc, '2027-01-09').facts.map(({ quote }) => quote)
  expect(flagged()).toEqual(['2009年工作意见', ...stale])
  for (const { key } of readNotes(doc)) dismissNote(doc, key)
  expect(flagged()).toEqual(stale)
})
