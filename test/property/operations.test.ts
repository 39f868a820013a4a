/** Random lists of the writer's operations, applied without an editor and in one. */
import * as Y from 'yjs'
import { expect } from 'vitest'
import { BlockId } from '#shared/plan/ids.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyToText, type Text } from '#shared/writing/change/change.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { readText, write } from '#shared/writing/write.ts'
import { scenario } from '../harness/cases.ts'
import { applyToEditor } from '../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../harness/merge/headlessEditor.ts'
import { Writer as Random } from '../harness/merge/words.ts'
import { linesIn, rowsIn } from '../harness/operations.ts'
import { docOf } from '../harness/taskRows.ts'

const ZH = {
  lang: 'zh-Hans',
  prose: `# 2027年工会工作计划
## 一、工作目标
1、建成书屋2个，建成驿站3个（负责人：王芳）。
2、发展会员40名。培训骨干25名，经费2000元。
## 二、主要措施
5月举办棋赛，由李红负责。10月举办球赛。

- 7月组织疗养
- 加强领导
## 三、月程安排`,
  schedules: [
    '三月份：\n1、走访职工（负责人：王芳、李红）\n2、组织春游\n负责人：陈静\n五月份：\n1、职工体检，经费500元',
    '\n|月份|工作内容|负责人|经费（万元）|\n|---|---|---|---|\n|2月|慰问劳模|王芳|0.3|\n|4月|读书活动；插花讲座|李红||\n||整理档案||0.1|\n|9月|登山比赛|陈静||',
    '\n|月份|主要工作|\n|---|---|\n|二月|1、慰问劳模；2、整理档案（经费：300元）；3、走访职工。|\n|四月|读书活动|\n|六月||\n|九月|登山比赛；插花讲座|',
    '\n|月份|主要工作|负责人|\n|---|---|---|\n|二月|慰问劳模；整理档案|王芳|\n|四月|读书活动||\n|九月|登山比赛；插花讲座|李红|',
  ],
  names: ['王芳', '李红', '罗斌'],
  tasks: ['举办歌会', '慰问新人', '修订制度'],
  money: (sum: number): string => `${sum}元`,
} as const
const EN = {
  lang: 'en',
  prose: `# Work plan 2027
## Goals
1. Recruit 25 volunteers. Train 4 stewards (Owner: Tom).
2. Plant 40 trees.
## Actions
We will hold a quiz in May. We will hold a fair in October.
## Schedule`,
  schedules: [
    'March:\n1. Visit the depots (Owner: Tom, Anne)\n2. Spring walk\nMay:\n1. Health checks (Budget: £50)',
    '\n|Month|Task|Owner|Cost (£)|\n|---|---|---|---|\n|February|Thank the helpers|Tom|30|\n|April|Run the book club|Anne||\n||Sort the files||10|',
    '\n|Month|Task|\n|---|---|\n|February|Thank the helpers. Sort the files (Budget: £10).|\n|April|Run the book club.|\n|June||',
  ],
  names: ['Tom', 'Anne', 'Raj'],
  tasks: ['Hold a concert', 'Welcome new staff', 'Revise the rules'],
  money: (sum: number): string => `£${sum}`,
} as const

type Values = { kind: string; months: readonly number[]; owners: readonly string[]; budget: number | null }

const valuesOf = ({ kind, entry, months }: TaskRow): Values => ({
  kind,
  months,
  owners: entry.owners,
  budget: entry.amount?.value ?? null,
})
/** Entries change their blocks and their words, so they are compared by their values alone. */
const sorted = (all: readonly Values[]): string[] =>
  all.map(({ kind, months, owners, budget }) => JSON.stringify([kind, months, owners, budget])).toSorted()

/** An operation on a row, and the row's values after it; none if it is deleted. */
function anyOperation(row: TaskRow, words: typeof ZH | typeof EN, random: Random): [Operation, Values[]] {
  const entry = { block: row.block, kind: row.kind, index: row.index }
  const [old, owner, month, budget] = [
    valuesOf(row),
    random.oneOf(words.names),
    random.between(1, 12),
    random.between(1, 90) * 100,
  ]
  const kind = row.kind === 'goal' ? 'monthlyItem' : 'goal'
  const due = formatMonths([month], null, words.lang)
  return random.oneOf<[Operation, Values[]]>([
    [{ type: 'set', entry, changes: { owners: owner } }, [{ ...old, owners: [owner] }]],
    [{ type: 'set', entry, changes: { owners: '', budget: '' } }, [{ ...old, owners: [], budget: null }]],
    [
      { type: 'set', entry, changes: { due, budget: words.money(budget) } },
      [{ ...old, months: [month], budget }],
    ],
    [{ type: 'move', entry, months: [month] }, [{ ...old, months: [month] }]],
    [{ type: 'delete', entry }, []],
    [{ type: 'kind', of: entry, kind }, [{ ...old, kind }]],
  ])
}

const shapeOf = ({ blocks }: Text): unknown =>
  blocks.map(({ id, kind, text, marks, months, cell, list }) => ({
    id,
    kind,
    text,
    marks,
    months,
    cell,
    list,
  }))

scenario({
  title:
    'what a list of operations sets reads back, no other entry changes, and a document and an editor come to the same text',
  test: 24,
  soak: 5_000,
  run: (seed) => {
    const random = new Random(seed)
    const words = seed % 2 === 0 ? ZH : EN
    const doc = docOf(`${words.prose}\n${random.oneOf(words.schedules)}`)
    const { editor } = new HeadlessEditor(doc)
    let ids = 0
    const newId = (): BlockId => BlockId.parse(`new${ids++}`)
    for (const what of words.tasks.slice(0, 2)) {
      const text = readText(blocksOfDoc(doc))
      const planned = rowsIn(text).map((row): [Operation | null, Values[]] =>
        random.between(0, 2) === 0 ? anyOperation(row, words, random) : [null, [valuesOf(row)]],
      )
      const [months, owners] = [[random.between(1, 12)], random.oneOf(words.names)]
      planned.splice(random.between(0, planned.length), 0, [
        { type: 'add', id: newId(), kind: 'monthlyItem', months, changes: { what, owners } },
        [{ kind: 'monthlyItem', months, owners: [owners], budget: null }],
      ])
      const operations = planned.flatMap(([operation]) => operation ?? [])
      const { change, refused } = write(text, operations, newId)
      const after = readText(applyToText(text, change))
      const story = [
        ...linesIn(text),
        ...operations.map((one) => JSON.stringify(one)),
        ...linesIn(after),
      ].join('\n')
      expect([...refused], story).toEqual([])
      expect(sorted(rowsIn(after).map(valuesOf)), story).toEqual(
        sorted(planned.flatMap(([, values]) => values)),
      )

      const plain = new Y.Doc()
      Y.applyUpdate(plain, Y.encodeStateAsUpdate(doc))
      applyToDoc(plain, change, newId)
      applyToEditor(editor, change)
      expect(blocksOfDoc(plain), story).toEqual(blocksOfDoc(doc))
      expect(shapeOf(blocksOfDoc(doc)), story).toEqual(shapeOf(after))
      expect(blocksOfDoc(doc).front).toEqual(after.front)
      editor.commands.undo()
      expect(blocksOfDoc(doc), story).toEqual({ front: text.front, blocks: text.blocks })
      editor.commands.redo()
    }
  },
})
