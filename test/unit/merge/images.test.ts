import type { Editor } from '@tiptap/core'
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import type { FileInfo } from '#shared/plan/files/file.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { walk } from '#shared/reading/render/walk.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { imageFile, imageNode } from '../../harness/images.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import {
  all,
  command,
  deleteBlock,
  edited,
  enterBefore,
  find,
  insertAfter,
  joinUp,
  merge,
  outline,
  planDoc,
  sectionDown,
} from './plan.ts'

const [png, gif] = [prepareFile(imageFile('png')), prepareFile(imageFile('gif'))]

const addImage =
  (after: string, file: FileInfo): Edit =>
  (editor) =>
    editor.view.dispatch(
      editor.state.tr.insert(find(editor, after).after(), editor.schema.nodeFromJSON(imageNode(file))),
    )
const position = (editor: Editor): number => find(editor, '办好实事').after()
const set =
  (name: string, value: unknown): Edit =>
  (editor) =>
    editor.view.dispatch(editor.state.tr.setNodeAttribute(position(editor), name, value))
const remove: Edit = (editor) =>
  editor.view.dispatch(editor.state.tr.delete(position(editor), position(editor) + 1))

const withImage = (): Y.Doc => edited(planDoc(), 9, addImage('办好实事', png))
const images = (doc: Y.Doc) => [...walk(renderDocument(doc).blocks)].filter((block) => block.type === 'image')

test.each(['办好实事', '职工体检'])(
  'different images added after %s are both kept, equal ones once',
  (text) => {
    const { doc, conflicts } = merge(addImage(text, png), addImage(text, gif))
    expect([images(doc).map(({ file }) => file), conflicts]).toEqual([[png.hash, gif.hash], []])
    expect(images(merge(addImage(text, png), addImage(text, png)).doc)).toHaveLength(1)
  },
)

test.each([
  ['typing', insertAfter('办好实事。', '见下图。')],
  ['a split', enterBefore('依靠')],
  ['a join', joinUp('加强队伍')],
  ['a deletion', deleteBlock('办好实事')],
  ['a move', sectionDown('总体要求')],
])('a new image survives %s next to it', (_name, change) => {
  const add = addImage('办好实事', png)
  for (const { doc, conflicts } of [merge(change, add), merge(add, change)]) {
    expect([images(doc).length, conflicts]).toEqual([1, []])
    expect(outline(doc).filter((line) => !line.startsWith('image'))).toEqual(
      outline(edited(planDoc(), 2, change)),
    )
  }
})

test('a resize merges with an alignment and a move', () => {
  const { doc, conflicts } = merge(
    all(set('textAlign', 'right'), sectionDown('总体要求')),
    set('size', 20),
    withImage(),
  )
  expect([images(doc), conflicts]).toMatchObject([[{ size: 20, align: 'right' }], []])
})

test.each([
  ['an image that was resized', remove, set('size', 20), withImage],
  ['a row that got an image', command('职工体检', (c) => c.deleteRow()), addImage('职工体检', png), planDoc],
])('deleting %s is a conflict that can bring it back', (_name, theirs, ours, base) => {
  const { doc, conflicts } = merge(theirs, ours, base())
  expect([images(doc), conflicts]).toMatchObject([[], [{ theirs: '', ours: expect.stringContaining('🖼') }]])
  for (const conflict of conflicts) applyChoice(doc, conflict, 'ours')
  expect(images(doc)).toMatchObject([{ file: png.hash }])
})
