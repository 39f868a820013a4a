import * as Y from 'yjs'
import { expect, test } from 'vitest'
import { changedBlockIds } from '../../../client/sync/yjs/changedBlocks.ts'
import { docOf } from '../../../client/sync/yjs/updates.ts'
import { stateWith, type } from './device.ts'

/** The ids of the blocks that one transaction changed. */
function changed(change: (doc: Y.Doc, body: Y.XmlFragment) => void): string[] {
  const doc = docOf(stateWith('一', '二', '三'))
  const places: string[] = []
  doc.on('afterTransaction', (transaction: Y.Transaction) => places.push(...changedBlockIds(transaction)))
  doc.transact(() => change(doc, doc.getXmlFragment('body')))
  return places
}
const withId = (name: string, id: string): Y.XmlElement => {
  const element = new Y.XmlElement(name)
  element.setAttribute('id', id)
  return element
}

test('lists each edited block once', () => {
  expect(changed((doc) => (type(doc, '甲'), type(doc, '乙'), type(doc, '丙', 2)))).toEqual(['p1', 'p3'])
})

test('lists inserted and deleted blocks', () => {
  expect(changed((_doc, body) => body.insert(1, [withId('goal', 'g1')]))).toEqual(['g1'])
  expect(changed((_doc, body) => body.delete(1, 1))).toEqual(['p2'])
})

test('an attribute counts as its block, a list as its items, and the title as the front matter', () => {
  expect(
    changed((_doc, body) => {
      const first = body.get(0)
      if (first instanceof Y.XmlElement) first.setAttribute('fix', '{}')
    }),
  ).toEqual(['p1'])
  expect(
    changed((_doc, body) => {
      const list = new Y.XmlElement('bulletList')
      list.insert(0, [withId('listItem', 'i1'), withId('listItem', 'i2')])
      body.push([list])
    }),
  ).toEqual(['i1', 'i2'])
  expect(changed((doc) => doc.getMap('front').set('title', '题'))).toEqual(['front'])
})
