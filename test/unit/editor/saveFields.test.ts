import { describe, expect, test } from 'vitest'
import type { FormChanges } from '../../../client/features/fieldEditor/draft.ts'
import type { OpenedEntry } from '../../../client/features/fieldEditor/openEntry.ts'
import { readingsIn, entryRefOf } from '../../../client/editor/readings/entryRefs.ts'
import {
  entryDraftOf,
  openEntry,
  peopleOffers,
  saveFields,
  typedPlanOf,
} from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const withGoal = (goal: string): HeadlessEditor =>
  new HeadlessEditor(
    /\p{Script=Han}/u.test(goal)
      ? `2027年工作计划\n一、工作目标\n1、${goal}`
      : `Work plan 2027\nGoals\n1. ${goal}`,
  )

/** Opens the first entry whose quote has these words. */
function open({ editor }: HeadlessEditor, words = ''): OpenedEntry {
  const typed = typedPlanOf(editor.state)
  const reading =
    typed && [...typed.plan.goals, ...typed.plan.monthly].find(({ quote }) => quote.includes(words))
  const opened = reading && openEntry(typed, entryRefOf(reading, readingsIn(typed.plan, reading.block)))
  if (!opened) throw new Error(`no entry has ${words}`)
  return opened
}

const set = (author: HeadlessEditor, words: string, changes: FormChanges) =>
  saveFields(author.editor, entryDraftOf(open(author, words), changes))

test.each<[string, FormChanges, FormChanges]>([
  ['建成母婴室2间，经费3万元。', { budget: '5', target: '3' }, { budget: '5元', target: '3间' }],
  ['建成母婴室2间，经费3万元。', { budget: '约2万' }, { budget: '约2万元' }],
  ['建成母婴室2间（经费：1万5）', { budget: '800以内' }, { budget: '800元以内' }],
  [
    '发放图书（目标：每人2本；经费：30元/人）',
    { target: '3', budget: '40' },
    { target: '3本/人', budget: '40元' },
  ],
  ['建成母婴室2间。', { budget: '2000-3500' }, { budget: '2000-3500元' }],
  ['建成母婴室2间。', { budget: '见附件2' }, { budget: '见附件2' }],
  ['建成母婴室2间。', { owners: '劳动和社会保障科 王芳' }, { owners: '劳动和社会保障科 王芳' }],
  ['建成母婴室2间。', { due: '2028-01-15' }, { due: '2028年1月15日' }],
  ['Recruit 25 volunteers.', { due: '2027-06-30', budget: '200' }, { due: '30 June', budget: '200' }],
  [
    'Recruit 25 volunteers (Budget: £80).',
    { due: '6', budget: 'about 500' },
    { due: 'June', budget: 'about £500' },
  ],
])('in %s, %j is written as %j', (goal, typed, written) => {
  expect(entryDraftOf(open(withGoal(goal)), typed).words).toEqual(written)
})

test.each([
  ['劳动和社会保障科 李红', '劳动和社会保障科 李红、王芳'],
  ['李红/陈静，王', '李红/陈静，王芳'],
  ['王芳芳/陈静，王芳', '王芳芳/陈静'],
  ['王芳、办公室（李红、陈静）', '办公室（李红、陈静）'],
])('a person’s button leaves the other names of %s as typed', (typed, words) => {
  expect(peopleOffers(['王芳'], typed, 'zh-Hans')).toMatchObject([{ words }])
})

test('the cursor moves with its item', async () => {
  const author = new HeadlessEditor(
    '2027年工作计划\n一、月程安排\n三月份：\n1、走访职工\n2、春游\n五月份：\n1、体检',
  )
  author.selectAfter('走访职工')
  await set(author, '走访', { due: '7' })
  author.type('家庭')
  expect(author.lines().slice(2)).toEqual(['春游', '体检', '走访职工家庭'])
})

test('a save keeps formats, and is one undo step', async () => {
  const author = withGoal('建成书屋2个。建成驿站3个。')
  const { editor } = author
  author.selectAfter('建成', '驿站')
  editor.commands.toggleBold()
  const before = author.listing()
  const draft = entryDraftOf(open(author, '驿站'), { target: '4', owners: '王芳' })
  await saveFields(editor, draft)
  expect(typedPlanOf(editor.state)?.plan.goals).toMatchObject([
    { owners: [] },
    { value: 4, owners: ['王芳'] },
  ])
  expect(editor.state.doc.child(2).toString()).toContain('bold("驿站")')
  editor.commands.undo()
  expect(author.listing()).toEqual(before)
})

describe('when a colleague edits while the fields are open', () => {
  const TWO = '建成书屋2个，建成驿站3个。'

  test('the goal that was opened changes, though another was put before it', async () => {
    const author = withGoal(TWO)
    const [first, second] = [open(author, '书屋'), open(author, '驿站')]
    const colleague = author.colleague()
    colleague.selectAfter('', '建')
    colleague.type('建成母婴室1个，建')
    expect(await saveFields(author.editor, entryDraftOf(first, { target: '5个' }))).toBeNull()
    expect(colleague.lines()[2]).toBe('建成母婴室1个，建成书屋5个，建成驿站3个。')
    expect(await saveFields(author.editor, entryDraftOf(second, { target: '9个' }))).toBeNull()
    expect(typedPlanOf(colleague.editor.state)?.plan.goals.map(({ value }) => value)).toEqual([1, 5, 9])
  })

  test('it follows its goal into a paragraph that was split off', async () => {
    const author = withGoal(TWO)
    const draft = entryDraftOf(open(author, '驿站'), { target: '5' })
    const colleague = author.colleague()
    colleague.selectAfter('2个，')
    colleague.press('Enter')
    expect(await saveFields(author.editor, draft)).toBeNull()
    expect(author.lines().slice(2)).toEqual(['建成书屋2个，', '建成驿站5个。'])
  })

  test.each<[string, FormChanges, string]>([
    ['驿站', { owners: '李红' }, '建成书屋2个（负责人：王芳），建成驿站3个（本项负责人：李红）。'],
    ['驿站', { due: '6' }, '建成书屋2个（负责人：王芳），建成驿站3个（本项时限：6月）。'],
    ['书屋', { budget: '500' }, '建成书屋2个（负责人：王芳；经费：500元），建成驿站3个。'],
  ])('each tail stays with its goal: %s, %j', async (goal, changes, text) => {
    const author = withGoal(TWO)
    const draft = entryDraftOf(open(author, '书屋'), { owners: '王芳' })
    await set(author.colleague(), goal, changes)
    expect(await saveFields(author.editor, draft)).toBeNull()
    expect(author.lines()[2]).toBe(text)
  })

  test('two changes of one field are a conflict, and deciding it keeps her other changes', async () => {
    const author = withGoal('建成书屋2个（负责人：王芳）。')
    const draft = entryDraftOf(open(author), { owners: '王芳、陈静' })
    await set(author.colleague(), '', { owners: '王芳、刘强', target: '3' })
    const theirs = '建成书屋3个（负责人：王芳、刘强）。'
    expect(await saveFields(author.editor, draft)).toEqual({ reason: 'conflict', theirs })
    expect(author.lines()[2]).toBe(theirs)
    expect(await saveFields(author.editor, draft, { overrides: theirs })).toBeNull()
    expect(author.lines()[2]).toBe('建成书屋3个（负责人：王芳、陈静）。')
  })

  test('two rewordings of one sentence are merged', async () => {
    const author = withGoal('在东区建成书屋2个，方便职工借阅。')
    const draft = entryDraftOf(open(author), { what: '在西区建成书屋2个，方便职工借阅。', owners: '王芳' })
    const colleague = author.colleague()
    colleague.selectAfter('方便职工')
    colleague.type('就近')
    expect(await saveFields(author.editor, draft)).toBeNull()
    expect(author.lines()[2]).toBe('在西区建成书屋2个，方便职工就近借阅（负责人：王芳）。')
  })

  test('it follows its goal when the goals are reworded and change places', async () => {
    const author = withGoal('举办培训4期；发展会员20人。')
    const draft = entryDraftOf(open(author, '培训'), { target: '6期' })
    const colleague = author.colleague()
    colleague.selectAfter('', '举办培训4期；发展会员20人')
    colleague.type('发展新会员30人；举办业务培训4期')
    expect(await saveFields(author.editor, draft)).toBeNull()
    expect(author.lines()[2]).toBe('发展新会员30人；举办业务培训6期。')
  })

  test('an unrelated goal in the place of the opened one does not get its value', async () => {
    const author = withGoal(TWO)
    const draft = entryDraftOf(open(author, '驿站'), { budget: '900' })
    const colleague = author.colleague()
    colleague.selectAfter('2个，', '建成驿站3个')
    colleague.type('发展会员20人')
    expect(await saveFields(author.editor, draft)).toEqual({ reason: 'gone' })
    expect(author.lines()[2]).toBe('建成书屋2个，发展会员20人。')
  })

  test('a goal that is all of its block stays open when it is rewritten', async () => {
    const author = withGoal('建成书屋2个。')
    const draft = entryDraftOf(open(author), { owners: '王芳' })
    const colleague = author.colleague()
    colleague.selectAfter('', '建成书屋2个')
    colleague.type('开设阅览室3间')
    expect(await saveFields(author.editor, draft)).toBeNull()
    expect(author.lines()[2]).toBe('开设阅览室3间（负责人：王芳）。')
  })

  test('a deleted entry is reported', async () => {
    const author = withGoal(`${TWO}\n2、发展会员9名。`)
    const draft = entryDraftOf(open(author), { target: '5' })
    const colleague = author.colleague()
    colleague.selectAfter('书屋')
    colleague.editor.commands.deleteNode('goal')
    expect(await saveFields(author.editor, draft)).toEqual({ reason: 'gone' })
  })
})
