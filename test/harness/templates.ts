import * as Y from 'yjs'
import { writeJson } from '#shared/documents/export/json.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'

export function templateContent(text: string): string {
  let count = 0
  const { front, blocks } = readSource(text, () => BlockId.parse(`b${count++}`))
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return writeJson(doc).text
}
