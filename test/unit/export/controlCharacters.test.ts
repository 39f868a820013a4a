import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import { escapeHtml } from '#shared/documents/export/html.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { plainText } from '../../harness/plainText.ts'
import { firstOf } from '../../harness/testApp.ts'

const CONTROLS = '\0\u0001\u001b\u007f\u009b\uffff'
const FORBIDDEN = /(?![\t\r\n])[\p{Cc}\uffff]/u

/** Each ※ stands for control characters, which a script or a paste can put in the text. */
function plan(): Y.Doc {
  const doc = new Y.Doc()
  Y.applyUpdate(
    doc,
    Buffer.from(firstOf('2027年工会※工作计划\n一、每月安排\n3月\n1、举办※跳绳比赛。\n'), 'base64'),
  )
  for (const text of doc.getXmlFragment('body').createTreeWalker(() => true)) {
    const at = text instanceof Y.XmlText ? String(text.toString()).indexOf('※') : -1
    if (text instanceof Y.XmlText && at >= 0)
      text.applyDelta([{ retain: at }, { delete: 1 }, { insert: CONTROLS }])
  }
  return doc
}

test.each(['html', 'md', 'csv', 'ics', 'docx', 'xlsx'] as const)(
  '%s has no control characters',
  async (format) => {
    const { name, bytes } = await exportPlan({ id: 'plan', doc: plan(), now: new Date(0) }, format)
    const zipped = format === 'docx' || format === 'xlsx' ? Object.entries(unzipSync(bytes)) : null
    const parts = zipped?.filter(([path]) => path.endsWith('.xml')).map(([, part]) => part) ?? [bytes]
    const text = name + parts.map((part) => new TextDecoder().decode(part)).join('')
    expect(text).toContain('举办跳绳比赛')
    expect(text).not.toMatch(FORBIDDEN)
  },
)

test('nor has plain text, or any text that the public page and the clipboard escape', () => {
  const text = plainText(renderDocument(plan()))
  expect(text).toContain('举办跳绳比赛')
  expect(text).not.toMatch(FORBIDDEN)
  expect(escapeHtml(`a${CONTROLS}<`)).toBe('a&lt;')
})
