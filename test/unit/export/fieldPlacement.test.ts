import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { writeJson } from '#shared/documents/export/json.ts'
import { DEFAULT_NUMBERING, FIELD_PLACEMENTS, type Front } from '#shared/plan/blocks/block.ts'
import { readPlanJson } from '#shared/reading/inputs/planJson.ts'
import { copyContent } from '#shared/text/copyContent.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { FRONT } from '#shared/text/roots.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'

const FRONT_MATTER: Front = {
  title: '工作计划',
  organisation: null,
  period: null,
  kind: null,
  numbering: DEFAULT_NUMBERING,
}

test.each(FIELD_PLACEMENTS)('the setting %s survives a copy and a JSON file', (fields) => {
  const doc = new Y.Doc()
  writeBlocks(doc, { ...FRONT_MATTER, fields }, [])
  expect(copyContent(doc, '（副本）').front.fields).toBe(fields)
  expect(readPlanJson(writeJson(doc).text)).toMatchObject({ content: { front: { fields } } })
})

test('an unknown setting counts as none', () => {
  const doc = new Y.Doc()
  writeBlocks(doc, FRONT_MATTER, [])
  doc.getMap(FRONT).set('fields', 'margin')
  expect(frontOf(doc)).toStrictEqual(FRONT_MATTER)
})
