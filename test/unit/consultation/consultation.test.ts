import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { BlockId, EventId } from '#shared/plan/ids.ts'
import { closingDate, type CommentDecision } from '#shared/record/consultation.ts'
import { withoutMentions } from '#shared/record/consultation/mentions.ts'
import { participation } from '#shared/record/consultation/progress.ts'
import { listThreads } from '#shared/record/threads.ts'
import { adopt, identify, openBallot, post, UNANIMOUS } from '../../harness/adoption.ts'
import { zipEntry } from '../../harness/exporting.ts'
import { committee } from '../adoption/committee.ts'
import { until } from '../people/guests.ts'
import { ANCHOR, newId } from '../../harness/testApp.ts'

const answer = (threads: EventId[], decision: CommentDecision, text = '') =>
  ({ kind: 'comments-answered', threads, decision, text }) as const
const COMMENT = { kind: 'comment', anchor: ANCHOR, text: '太少' } as const
const READ = { kind: 'consultation-read' } as const

test('only the chair opens a consultation, with a future deadline and before the freeze', async () => {
  const { chair, member, plan, stage, expectRefusal } = await committee()
  await expectRefusal('not-allowed', () => post(member, plan, until('2026-01-10')))
  await expectRefusal('date-invalid', () => post(chair, plan, until('2026-01-07')))
  await post(chair, plan, until('2026-01-08'))
  expect(await stage()).toBe('consultation')
  await adopt(chair, plan)
  await expectRefusal('plan-frozen', () => post(chair, plan, until('2026-01-10')))
})

test('the deadline stops delegates’ new comments until it is extended', async () => {
  const { app, chair, member, delegate, plan, expectRefusal } = await committee()
  const opening = until('2026-01-10')
  await post(chair, plan, opening)
  app.clock = opening.deadline.closesAt - 1
  const thread = await delegate.comment(plan, '赶上了')
  app.clock += 1
  await expectRefusal('consultation-closed', () => post(delegate, plan, COMMENT))
  await post(delegate, plan, { kind: 'reply', thread, text: '补充' })
  await post(member, plan, COMMENT)
  await post(chair, plan, until('2026-01-11'))
  expect((await delegate.event(plan, COMMENT)).said).toBe('201')
})

test('a stage event ends a consultation, or opens one without a deadline', async () => {
  const { app, chair, delegate, plan } = await committee()
  await post(chair, plan, until('2026-01-08'))
  app.clock += 86_400_000
  for (const stage of ['draft', 'consultation'] as const) {
    await post(chair, plan, { kind: 'stage', stage })
    expect((await delegate.event(plan, COMMENT)).said).toBe('201')
  }
})

test('readers are counted once, kept by an extension and reset by a new consultation', async () => {
  const { app, chair, member, delegate, reader, plan, expectRefusal } = await committee()
  const audience = await Promise.all([member, delegate, reader].map(identify))
  const progress = async () => {
    const { consultation, threads } = await readRecordState(app.store, plan)
    return participation(audience, consultation, listThreads(threads))
  }
  await expectRefusal('closed', () => post(reader, plan, READ))
  await post(chair, plan, until('2026-01-10'))
  await post(reader, plan, READ)
  await expectRefusal('closed', () => post(reader, plan, READ))
  await post(delegate, plan, COMMENT)
  await post(chair, plan, until('2026-01-12'))
  expect(await progress()).toMatchObject({
    unread: [{ name: '李文' }],
    read: [{ name: '赵强' }],
    commented: [{ name: '陈静', remarks: 1 }],
  })
  await post(chair, plan, { kind: 'stage', stage: 'draft' })
  await post(chair, plan, until('2026-01-12'))
  expect((await progress()).unread).toHaveLength(3)
})

test('an answer needs a writer, known threads, and a reason unless it accepts', async () => {
  const { chair, delegate, plan, expectRefusal } = await committee()
  const thread = await delegate.comment(plan, '太少')
  await expectRefusal('not-allowed', () => post(delegate, plan, answer([thread], 'accepted')))
  await expectRefusal('malformed', () => post(chair, plan, answer([thread], 'rejected', ' ')))
  await expectRefusal('malformed', () => post(chair, plan, answer([thread], 'partly-accepted')))
  await expectRefusal('not-found', () =>
    post(chair, plan, answer([thread, EventId.parse(newId())], 'accepted')),
  )
  expect((await chair.event(plan, answer([thread], 'accepted'))).said).toBe('201')
})

test('the freeze waits for answers; reopening withdraws one, and erasing does not fail a batch', async () => {
  const { app, chair, member, delegate, plan, expectRefusal } = await committee()
  const [first, second, erased] = [
    await delegate.comment(plan, '甲'),
    await delegate.comment(plan, '乙'),
    await delegate.comment(plan, '丙'),
  ]
  await post(delegate, plan, { kind: 'erase', event: erased })
  await post(member, plan, answer([first, second, erased], 'rejected', '经费不足'))
  await post(chair, plan, { kind: 'reopen', thread: second })
  expect((await readRecordState(app.store, plan)).consultation.answers.has(second)).toBe(false)
  await expectRefusal('comments-unanswered', () => adopt(chair, plan))
  await post(chair, plan, { kind: 'resolve', thread: second })
  await adopt(chair, plan)
  await expectRefusal('plan-frozen', () => post(chair, plan, answer([first], 'accepted')))
})

test('the report lists every outcome in text order, and comments stay text', async () => {
  const { app, chair, member, delegate } = await committee()
  const plan = await chair.plan('工会工作计划\n一、工作目标\n新建兴趣小组6个。\n二、主要措施\n组织春游。\n')
  const comment = async (block: string, quote: string, text: string, suggestion?: string) => {
    const anchor = { ...ANCHOR, block: BlockId.parse(block), from: '', to: '', quote }
    return (await post(delegate, plan, { kind: 'comment', anchor, text, suggestion })).id
  }
  await post(chair, plan, until('2026-01-10'))
  await comment('gone', '已删去的段落', '<script>1</script>')
  await post(chair, plan, answer([await comment('b5', '春游', '=1+1')], 'rejected', '经费不足'))
  await post(chair, plan, { kind: 'suggestion-accepted', thread: await comment('b3', '5支', '', '6个') })
  const thread = await comment('b3', '兴趣小组', '有哪些？')
  await post(chair, plan, {
    kind: 'reply',
    thread,
    text: '见附件 @李文',
    mentions: [(await identify(member)).id],
  })
  await post(delegate, plan, { kind: 'resolve', thread })

  const get = async (format: string) =>
    app.hono.request(
      `/api/plans/${plan}/export/${format}?report=consultation`,
      { headers: { cookie: delegate.cookie } },
      {},
    )
  const [sheet] = await readExcelFile(Buffer.from(await (await get('xlsx')).bytes()))
  expect(sheet?.data.map((row) => row.filter((cell) => cell !== null))).toEqual([
    ['征求意见采纳情况表'],
    ['文件名称：工会工作计划'],
    ['征求意见截止日期：2026年1月10日'],
    ['共收到意见4条，其中采纳1条、不采纳1条、已处理（未注明是否采纳）1条、待答复1条。'],
    ['序号', '涉及内容', '意见和建议', '提出人', '采纳情况', '理由或说明'],
    [1, '一、工作目标\n“新建兴趣小组5支”', '建议目标值由5支改为6个', '陈静', '采纳'],
    [2, '一、工作目标\n“兴趣小组”', '有哪些？', '陈静', '已处理（未注明是否采纳）', '王敏回复：见附件'],
    [3, '二、主要措施\n“春游”', '=1+1', '陈静', '不采纳', '经费不足'],
    [4, '“已删去的段落”', '<script>1</script>', '陈静', '待答复'],
  ])
  expect(zipEntry(await (await get('docx')).bytes(), 'word/document.xml')).toMatch(
    /经费不足.*&lt;script.*landscape/su,
  )
  const html = await (await get('html')).text()
  expect(html).toContain('经费不足')
  expect(html).not.toContain('<script')
  expect((await get('ics')).status).toBe(400)
})

test.each([
  ['comments-answered', true, '下学期落实'],
  ['comments-answered', false, '下学期落实\n好的，辛苦王老师\n陈静回复：谢谢'],
  ['suggestion-accepted', true, null],
  ['suggestion-accepted', false, '好的，辛苦王老师\n陈静回复：谢谢'],
] as const)(
  'after %s (posted, and not stored without omitsReplies: %s), the printed reason is %j',
  async (kind, isPosted, reason) => {
    const { app, chair, delegate } = await committee()
    const plan = await chair.plan('工会工作计划\n一、主要措施\n组织春游。\n')
    await post(chair, plan, until('2026-01-10'))
    const anchor = { ...ANCHOR, block: BlockId.parse('b3'), from: '', to: '', quote: '春游' }
    const { id: thread } = await post(delegate, plan, {
      kind: 'comment',
      anchor,
      text: '',
      suggestion: '秋游',
    })
    await post(chair, plan, { kind: 'reply', thread, text: '好的，辛苦王老师' })
    await post(delegate, plan, { kind: 'reply', thread, text: '谢谢' })
    const body =
      kind === 'suggestion-accepted' ? { kind, thread } : answer([thread], 'accepted', '下学期落实')
    const stored = { id: EventId.parse(newId()), author: (await identify(chair)).id, at: app.clock, body }
    if (isPosted) await post(chair, plan, body)
    else await app.store.transaction(() => app.store.journal.append(planScope(plan), stored))
    const path = `/api/plans/${plan}/export/xlsx?report=consultation`
    const response = await app.hono.request(path, { headers: { cookie: chair.cookie } }, {})
    const [sheet] = await readExcelFile(Buffer.from(await response.bytes()))
    expect(sheet?.data.at(-1)?.slice(-2)).toEqual(['采纳', reason])
  },
)

test('已阅，无意见 is more than opening the plan, and a later comment withdraws it', async () => {
  const { app, chair, delegate, plan, expectRefusal } = await committee()
  const declare = () => post(delegate, plan, { kind: 'consultation-no-comment' })
  const group = async () => {
    const { consultation, threads } = await readRecordState(app.store, plan)
    const groups = participation([await identify(delegate)], consultation, listThreads(threads))
    return Object.entries(groups).flatMap(([name, people]) => people.map(() => name))
  }
  await expectRefusal('closed', declare)
  await post(chair, plan, until('2026-01-10'))
  await post(delegate, plan, READ)
  expect(await group()).toEqual(['read'])
  await declare()
  expect(await group()).toEqual(['noComment'])
  await post(delegate, plan, COMMENT)
  expect(await group()).toEqual(['commented'])
})

test.each([
  ['a vote', '2026-01-09T00:30+08:00', '2026-01-09'],
  ['a return to draft', '2026-01-31T23:59+08:00', '2026-01-31'],
  ['a return to draft', '2026-03-09T09:00+08:00', '2026-03-02'],
  ['a meeting held the day before', '2026-01-09T12:00+08:00', UNANIMOUS.date],
])('ended by %s at %s, a consultation closed on %s', async (ending, time, date) => {
  const { app, chair, voters, plan } = await committee()
  await post(chair, plan, until('2026-03-02'))
  app.clock = Date.parse(time)
  if (ending === 'a vote') await openBallot(chair, plan, voters)
  else if (ending === 'a return to draft') await post(chair, plan, { kind: 'stage', stage: 'draft' })
  else await adopt(chair, plan)
  expect(closingDate((await readRecordState(app.store, plan)).consultation)).toBe(date)
})

test.each([
  ['@王芳 同意', '同意'],
  ['同意，＠王芳 @王芳芳', '同意'],
  ['同意。@王芳 请改', '同意。请改'],
  ['由@王芳 负责', '由王芳负责'],
  ['负责人：@王芳', '负责人：王芳'],
  ['请@老张看看', '请老张看看'],
  ['@Ann Lee please ask @Ann Lee again', 'please ask Ann Lee again'],
  ['发到 gonghui@example.org', '发到 gonghui@example.org'],
])('on paper, “%s” is “%s”', (text, printed) => {
  expect(withoutMentions(text, ['王芳', '王芳芳', 'Ann Lee'])).toBe(printed)
})
