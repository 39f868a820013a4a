import { Buffer } from 'node:buffer'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { decodeText } from '#shared/reading/inputs/decodeText.ts'
import { importOf } from '../../harness/importing.ts'

const PLAN = '一、目标\r\n1、全年新建小组6个。\n'
const read = (bytes: readonly number[] | Uint8Array) => decodeText(Uint8Array.from(bytes), TextDecoder)
const utf16 = (text: string, bigEndian = false): Uint8Array => {
  const bytes = Buffer.from(text, 'utf16le')
  return bigEndian ? bytes.swap16() : bytes
}
/** 一、工会2026年 in the legacy encodings. */
const GB = [0xd2, 0xbb, 0xa1, 0xa2, 0xb9, 0xa4, 0xbb, 0xe1, 0x32, 0x30, 0x32, 0x36, 0xc4, 0xea]
const BIG5 = [0xa4, 0x40, 0xa1, 0x42, 0xa4, 0x75, 0xb7, 0x7c, 0x32, 0x30, 0x32, 0x36, 0xa6, 0x7e]
const SIMPLIFIED = '月份,事项\r\n3月,春游\r\n5月,棋赛'
const TRADITIONAL = '月份,事項\r\n3月,春遊\r\n5月,棋賽'
const GERMAN = 'Month,Task,Owner\r\nMarch,Quiz,Müßig\r\nMay,Fair,Anna'
const ENGLISH = 'Month,Task,Budget\r\nMarch,Quiz,£20\r\nMay,Fair,£50'

describe('decoding a text file', () => {
  it.each<[string, Uint8Array | number[]]>([
    ['UTF-8', Buffer.from(PLAN)],
    ['UTF-8 with a BOM', [0xef, 0xbb, 0xbf, ...Buffer.from(PLAN)]],
    ['UTF-16 little-endian with a BOM', [0xff, 0xfe, ...utf16(PLAN)]],
    ['UTF-16 big-endian with a BOM', [0xfe, 0xff, ...utf16(PLAN, true)]],
    ['UTF-16 little-endian without a BOM', utf16(PLAN)],
    ['UTF-16 big-endian without a BOM', utf16(PLAN, true)],
  ])('decodes %s', async (_, bytes) => {
    expect(await read(bytes)).toEqual({ ok: true, text: PLAN })
  })
  it('decodes UTF-16 without a BOM that has more 一 than line breaks', async () => {
    const text = '一心一意，一起开展一次活动\n一要开好会'
    expect(await read(utf16(text))).toEqual({ ok: true, text })
    expect(await read(utf16(text, true))).toEqual({ ok: true, text })
  })
  it.each(['时间,事项,经费\r\n3月,踏青,一千元\r\n9月,一次慰问,一百元', '一月,第一次例会\n一季度,统一体检'])(
    'finds the byte order of UTF-16 without a BOM in %j',
    async (text) => {
      for (const isBig of [false, true]) expect(await read(utf16(text, isBig))).toEqual({ ok: true, text })
    },
  )
  it.each<[string, Uint8Array | number[], string]>([
    ['GB18030', GB, '一、工会2026年'],
    ['Big5', BIG5, '一、工會2026年'],
    ['three short lines of UTF-8', Buffer.from(SIMPLIFIED), SIMPLIFIED],
    ['three short lines of English UTF-8', Buffer.from(ENGLISH), ENGLISH],
    ['three short lines of UTF-16', utf16(SIMPLIFIED), SIMPLIFIED],
    [
      'three short lines of GB18030',
      Buffer.from('d4c2b7dd2ccac2cfee0d0a33d4c22cb4bad3ce0d0a35d4c22cc6e5c8fc', 'hex'),
      SIMPLIFIED,
    ],
    [
      'three short lines of Big5',
      Buffer.from('a4eba5f72ca8c6b6b50d0a33a4eb2cac4bb9430d0a35a4eb2cb4d1c1c9', 'hex'),
      TRADITIONAL,
    ],
    ['three short lines of Windows-1252', Buffer.from(ENGLISH, 'latin1'), ENGLISH],
    [
      'the quotes and the euro of Windows-1252',
      Buffer.from('Tom\x92s quiz \x96 \x8020', 'latin1'),
      'Tom’s quiz – €20',
    ],
    ['a Western word with two accents in a row', Buffer.from(GERMAN, 'latin1'), GERMAN],
    ['a text that starts like a bitmap', Buffer.from('BMI check,£20', 'latin1'), 'BMI check,£20'],
    ['a text that starts like a program', [...Buffer.from('MZ'), ...GB], 'MZ一、工会2026年'],
    [
      'Western words with several accents',
      Buffer.from('\x93Été\x85\x94 \x96 São João, £££', 'latin1'),
      '“Été…” – São João, £££',
    ],
  ])('decodes %s', async (_, bytes, text) => {
    expect(await read(bytes)).toEqual({ ok: true, text })
  })
  it.each([
    ['李伟', 'c0eeceb0'],
    ['吴秀英', 'cee2d0e3d3a2'],
  ])('decodes GB18030 that is English except for %s', async (words, hex) => {
    const english = 'The parents and the committee meet on Friday. '.repeat(12)
    const bytes = [...Buffer.from(english), ...Buffer.from(hex, 'hex'), ...Buffer.from(english)]
    expect(await read(bytes)).toEqual({ ok: true, text: english + words + english })
  })
  it('reads the budgets of Excel’s English CSV', async () => {
    const { plan } = await importOf(Buffer.from(ENGLISH, 'latin1'), 'plan.csv')
    expect(plan.monthly.map(({ amount }) => amount)).toMatchObject([
      { value: 20, unit: '£' },
      { value: 50, unit: '£' },
    ])
  })

  const long = PLAN.repeat(20)
  it.each<[string, Uint8Array | number[], string]>([
    ['an invalid byte', [...Buffer.from(long), 0xeb, 0x0a], `${long}\uFFFD\n`],
    ['a character cut in half at the end', Buffer.from(`${long}工`).subarray(0, -1), `${long}\uFFFD`],
    ['a stray NUL', Buffer.from(`${long}\0\n`), `${long}\n`],
    ['fields padded with NULs', Buffer.from('4月\0\0,举办棋赛\0\0\0'), '4月,举办棋赛'],
    ['a NUL in UTF-16', utf16(`${long}\0\n`), `${long}\n`],
  ])('tolerates %s', async (_, bytes, text) => {
    expect(await read(bytes)).toEqual({ ok: true, text })
  })
  it.each<[string, number[], string]>([
    ['GB18030', GB, '一、工会2026年'],
    ['Big5', BIG5, '一、工會2026年'],
    ['UTF-8', [...Buffer.from('一、工会2026年')], '一、工会2026年'],
  ])('spoils only the line of %s that has a lost or wrong byte', async (_, bytes, text) => {
    const line = [...bytes, 0x0a]
    for (const at of bytes.keys())
      for (const damaged of [line.toSpliced(at, 1), line.with(at, 0xff)]) {
        const decoded = await read([...line, ...damaged, ...line, ...line])
        expect(decoded.ok && decoded.text.split('\n').toSpliced(1, 1)).toEqual([text, text, text, ''])
      }
  })
})

describe('[P7] unreadable input is refused with a reason', () => {
  it.each<[string, number[] | Uint8Array, string]>([
    ['an empty file', [], 'empty'],
    ['blank lines', Buffer.from(' \r\n\n\t'), 'empty'],
    ['a PDF by its bytes', Buffer.from('%PDF-1.7\n'), 'pdf'],
    ['a picture', [0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 13], 'picture'],
    ['rich text', Buffer.from('{\\rtf1 '), 'old-word'],
    ['a compressed file', gzipSync(PLAN), 'not-text'],
    ['a binary file', Uint8Array.from({ length: 4_096 }, (_, at) => (at * 167) % 256), 'not-text'],
    ['random bytes', [0xff, 0x00, 0x81, 0x07, 0x00], 'not-text'],
  ])('%s', async (_, bytes, why) => {
    expect(await read(bytes)).toEqual({ ok: false, why })
  })
  it('more than 10 MB', async () => {
    expect(await read(new Uint8Array(MAX_IMPORT_BYTES + 1).fill(0x61))).toEqual({
      ok: false,
      why: 'too-large',
    })
  })
})
