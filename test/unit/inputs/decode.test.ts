import { Buffer } from 'node:buffer'
import { describe, expect, it } from 'vitest'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { decodeText } from '#shared/reading/inputs/decode.ts'

const PLAN = '一、目标\r\n1、全年新建小组6个。\n'
const read = (bytes: readonly number[] | Uint8Array) => decodeText(Uint8Array.from(bytes), TextDecoder)
const utf16 = (text: string, bigEndian = false): Uint8Array => {
  const bytes = Buffer.from(text, 'utf16le')
  return bigEndian ? bytes.swap16() : bytes
}
/** 一、工会2026年 in the legacy encodings. */
const GB = [0xd2, 0xbb, 0xa1, 0xa2, 0xb9, 0xa4, 0xbb, 0xe1, 0x32, 0x30, 0x32, 0x36, 0xc4, 0xea]
const BIG5 = [0xa4, 0x40, 0xa1, 0x42, 0xa4, 0x75, 0xb7, 0x7c, 0x32, 0x30, 0x32, 0x36, 0xa6, 0x7e]

describe('decoding a text file', () => {
  it.each<[string, Uint8Array | number[]]>([
    ['UTF-8', Buffer.from(PLAN)],
    ['UTF-8 with a BOM', [0xef, 0xbb, 0xbf, ...Buffer.from(PLAN)]],
    ['UTF-16 little-endian with a BOM', [0xff, 0xfe, ...utf16(PLAN)]],
    ['UTF-16 big-endian with a BOM', [0xfe, 0xff, ...utf16(PLAN, true)]],
    ['UTF-16 little-endian without a BOM', utf16(PLAN)],
    ['UTF-16 big-endian without a BOM', utf16(PLAN, true)],
  ])('decodes %s', (_, bytes) => {
    expect(read(bytes)).toEqual({ ok: true, text: PLAN })
  })
  it('decodes GB18030', () => {
    expect(read(GB)).toEqual({ ok: true, text: '一、工会2026年' })
  })
  it('decodes GB18030 that is English except for one name', () => {
    const english = 'The parents and the committee meet on Friday. '.repeat(12)
    const name = [0xc0, 0xee, 0xce, 0xb0]
    expect(read([...Buffer.from(english), ...name])).toEqual({ ok: true, text: `${english}李伟` })
  })
  it('decodes UTF-16 without a BOM that has more 一 than line breaks', () => {
    const text = '一心一意，一起开展一次活动\n一要开好会'
    expect(read(utf16(text))).toEqual({ ok: true, text })
    expect(read(utf16(text, true))).toEqual({ ok: true, text })
  })
  it('decodes Big5', () => {
    expect(read(BIG5)).toEqual({ ok: true, text: '一、工會2026年' })
  })

  const long = PLAN.repeat(20)
  it.each<[string, Uint8Array | number[], string]>([
    ['an invalid byte', [...Buffer.from(long), 0xeb, 0x0a], `${long}\uFFFD\n`],
    ['a character cut in half at the end', Buffer.from(`${long}工`).subarray(0, -1), `${long}\uFFFD`],
    ['a stray NUL', Buffer.from(`${long}\0\n`), `${long}\n`],
    ['fields padded with NULs', Buffer.from('4月\0\0,举办棋赛\0\0\0'), '4月,举办棋赛'],
    ['a NUL in UTF-16', utf16(`${long}\0\n`), `${long}\n`],
    [
      'an invalid byte in GB18030',
      [...Array.from({ length: 20 }, () => [...GB, 0x0a]).flat(), 0xff, 0x0a],
      `${'一、工会2026年\n'.repeat(20)}\uFFFD\n`,
    ],
  ])('tolerates %s', (_, bytes, text) => {
    expect(read(bytes)).toEqual({ ok: true, text })
  })
})

describe('[P7] unreadable input is refused with a reason', () => {
  it.each<[string, number[] | Uint8Array, string]>([
    ['an empty file', [], 'empty'],
    ['blank lines', Buffer.from(' \r\n\n\t'), 'empty'],
    ['a PDF by its bytes', Buffer.from('%PDF-1.7\n'), 'pdf'],
    ['a picture', [0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 13], 'picture'],
    ['rich text', Buffer.from('{\\rtf1 '), 'old-word'],
    ['random bytes', [0xff, 0x00, 0x81, 0x07, 0x00], 'not-text'],
  ])('%s', (_, bytes, why) => {
    expect(read(bytes)).toEqual({ ok: false, why })
  })
  it('more than 10 MB', () => {
    expect(read(new Uint8Array(MAX_IMPORT_BYTES + 1).fill(0x61))).toEqual({
      ok: false,
      why: 'too-large',
    })
  })
})
