import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { writeMasthead } from '../../../client/editor/commands/masthead.ts'
import { resizeColumn } from '../../../client/editor/schema/columnWidths.ts'
import { insertPageBreak, turnPages } from '../../../client/editor/schema/pages.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { blockText, mayStartPage } from '#shared/reading/render/walk.ts'
import { FRONT } from '#shared/text/schema.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import {
  addColumn,
  addRow,
  all,
  command,
  edited,
  enterBefore,
  insertAfter,
  joinUp,
  merge,
  planDoc,
  replace,
} from './plan.ts'

const breakAt = (text: string): Edit => command(text, (c) => c.command(insertPageBreak))
const turn = (text: string): Edit => command(text, (c) => c.command(turnPages))
const widen = (text: string): Edit => command(text, (c) => c.command(resizeColumn(1)))
const mark = (text: string, name: string): Edit => command(text, (c) => c.setMark(name))

/** The rendered document, without the ids that each run makes anew. */
const printed = (doc: Y.Doc): unknown =>
  JSON.parse(JSON.stringify(renderDocument(doc), (key, value: unknown) => (key === 'id' ? undefined : value)))

test.each<[string, Edit, Edit]>([
  ['a page break and its paragraph’s words', breakAt('加强队伍'), insertAfter('队伍', '作风')],
  ['a page break and a split', breakAt('坚持服务'), enterBefore('依靠基层')],
  [
    'a landscape table and a new row',
    all(breakAt('职工体检'), turn('职工体检')),
    addRow('王强', '6月', '送清凉', '李梅'),
  ],
  ['column widths and a cell’s words', widen('时间'), replace('王强', '赵磊')],
  ['column widths and a new row', widen('时间'), addRow('王强', '6月', '送清凉', '李梅')],
  ['column widths and a deleted row', widen('时间'), command('王强', (c) => c.deleteRow())],
  ['column widths and a new column', widen('时间'), addColumn('负责人', '备注')],
  ['red and raised text', all(mark('依靠', 'red'), mark('实事', 'superscript')), replace('基层', '分会')],
])('%s both take effect', (_, layout, other) => {
  const expected = printed(edited(planDoc(), 2, layout, other))
  expect(expected).not.toEqual(printed(edited(planDoc(), 2, other)))
  for (const { doc, conflicts } of [merge(layout, other), merge(other, layout)])
    expect({ conflicts, printed: printed(doc) }).toEqual({ conflicts: [], printed: expected })
})

test('two different red heads are a conflict, and a 文号 beside one is not', () => {
  const base = planDoc()
  const [ours, theirs] = [fork(3, base), fork(2, base)]
  writeMasthead(theirs, { letterhead: '柳湾街道总工会' })
  writeMasthead(ours, { letterhead: '柳湾工会文件', documentNumber: '柳工〔2027〕1号' })
  const { doc, conflicts } = threeWay(base, ours, theirs)
  expect(conflicts).toMatchObject([{ field: 'letterhead', ours: '柳湾工会文件' }])
  expect(doc.getMap(FRONT).toJSON()).toMatchObject({
    letterhead: '柳湾街道总工会',
    documentNumber: '柳工〔2027〕1号',
  })
})

test.each<[string, Edit, string[]]>([
  ['Enter inside', enterBefore('依靠基层'), ['坚持服务职工。']],
  ['Enter at the start', enterBefore('坚持服务'), ['']],
  ['Backspace at the start', joinUp('坚持服务'), []],
])('%s of a paragraph after a page break', (_, key, tops) => {
  const { blocks } = renderDocument(edited(planDoc(), 2, breakAt('坚持服务'), key))
  expect(
    blocks.flatMap((block) => (mayStartPage(block) && block.page && 'runs' in block ? blockText(block) : [])),
  ).toEqual(tops)
})
