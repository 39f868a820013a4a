import { readFileSync } from 'node:fs'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { UnreadableFile } from '#shared/reading/inputs/decode.ts'
import { readStream } from '#shared/reading/inputs/formats/compoundFile.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { readXls } from '#shared/reading/inputs/formats/xls.ts'
import { imageFile } from '../../harness/images.ts'
import { importOf } from '../../harness/importing.ts'

/** LibreOffice saved one workbook in both formats. */
const fixture = (name: string): Uint8Array =>
  new Uint8Array(readFileSync(new URL(`../../fixtures/inputs/${name}`, import.meta.url)))

const u16 = (...values: number[]): number[] => values.flatMap((value) => [value & 0xff, value >> 8])
const wide = (text: string): number[] => u16(...Array.from(text, (char) => char.charCodeAt(0)))
const record = (type: number, ...data: number[]): number[] => [...u16(type, data.length), ...data]
const substream = (records: number[]): number[] => [
  ...record(0x8_09, ...u16(0x6_00)),
  ...records,
  ...record(0x0a),
]

function workbook(globals: number[], cells: number[]): Uint8Array {
  const head = (offset: number): number[] =>
    substream([...globals, ...record(0x85, ...u16(offset, 0, 0), 1, 0, 65)])
  return Uint8Array.from([...head(head(0).length), ...substream(cells)])
}

describe('.xls', () => {
  test('gives the lines and cells that the same workbook gives as .xlsx', async () => {
    const [old, current] = await Promise.all(
      ['schedule.xls', 'schedule.xlsx'].map((name) => importOf(fixture(name), '安排.et')),
    )
    const cells = (read: typeof old) => read?.blocks.map(({ text, cell }) => ({ text, cell }))
    expect(cells(old)).toEqual(cells(current))
    expect(old?.plan.title).toBe('松岭林场工会2027年工作计划')
    expect(old?.items).toEqual(['3 义务植树', '3 巡山员体检一次', '6 防火演练', '10 Chess match'])
    expect(old?.blocks.map(({ text }) => text)).toEqual(
      expect.arrayContaining(['3月12日', '2027年6月', '95%', '3456.78', '600', '-2.5']),
    )
    expect(Object.fromEntries(old?.omitted.map(({ kind, text }) => [kind, text.slice(0, 6)]) ?? [])).toEqual({
      struck: '两次 作废',
      hidden: '旧注 内部 ',
      comments: '请场长到场',
    })
  })

  test('reads a string that changes its width in the next record', () => {
    const strings = [...record(0xfc, ...u16(1, 0, 1, 0, 4), 0, 79, 75), ...record(0x3c, 1, ...wide('歌会'))]
    expect(readXls(workbook(strings, record(0xfd, ...u16(0, 0, 0, 0, 0)))).text).toBe('OK歌会')
  })

  test.each([
    ['#DIV/0!', record(0x06, ...u16(0, 0, 0), 2, 0, 0x07, 0, 0, 0, 0xff, 0xff)],
    ['#N/A', record(0x2_05, ...u16(0, 0, 0), 0x2a, 1)],
    ['true', record(0x2_05, ...u16(0, 0, 0), 1, 0)],
  ])('keeps a cell that shows %s', (shown, cell) => {
    expect(readXls(workbook([], cell)).text).toBe(shown)
  })

  test.each(['WORKBOOK', 'BOOK'])('reads a stream named %s', async (name) => {
    const file = fixture('schedule.xls')
    const entry = Buffer.from(file).indexOf(Buffer.from(wide('Workbook')))
    file.set(wide(name.padEnd(9, '\0')), entry)
    file.set(u16(2 * name.length + 2), entry + 64)
    expect((await importOf(file)).items).toContain('6 防火演练')
  })

  test('reads dates that count from 1904', () => {
    const globals = [...record(0x22, ...u16(1)), ...record(0xe0, ...u16(0, 14))]
    const serial = 44_925 * 4 + 2
    const cell = record(0x2_7e, ...u16(0, 0, 0, serial & 0xff_ff, serial >> 16))
    expect(readXls(workbook(globals, cell)).text).toBe('2026年12月31日')
  })

  test.each([
    ['protected', record(0x2f, 0, 0), []],
    ['too-many-cells', [], record(0x2_7e, ...u16(65_535, 255, 0, 6, 0))],
    ['broken', record(0xfc, ...u16(0, 0, 65_535, 65_535)), []],
    ['picture', [], record(0x5d, ...u16(0x15, 18, 8))],
  ])('[R8] refuses a workbook as %s', (why, globals, cells) =>
    expect(() => readXls(workbook(globals, cells))).toThrow(why),
  )

  test('[R8] reads or refuses a damaged file, and throws nothing else', async () => {
    let seed = 38
    const random = (below: number): number => (seed = (seed * 48_271) % 2_147_483_647) % below
    const damaged = (sound: Uint8Array, within: number): Uint8Array => {
      const bytes = Uint8Array.from(sound)
      for (let count = 1 + random(6); count > 0; count--)
        bytes[random(within)] = [0, 255, random(256)][random(3)] ?? 0
      return random(10) === 0 ? bytes.subarray(0, random(bytes.length)) : bytes
    }
    const file = fixture('schedule.xls')
    const outcomes = new Set<string>()
    for (let round = 0; round < 60; round++) {
      const read = await readInput(damaged(file, round % 2 === 0 ? 1_024 : file.length), '', TextDecoder)
      outcomes.add(read.ok ? 'read' : read.why)
    }
    // Reversed, so that the damage falls on the sheets and not on the long string before them.
    const stream = Uint8Array.from(await readStream(file, /^Workbook$/u)).toReversed()
    for (let round = 0; round < 200; round++)
      try {
        readXls(damaged(stream, round % 2 === 0 ? 3_000 : stream.length).toReversed())
      } catch (cause) {
        if (!(cause instanceof UnreadableFile)) throw cause
        outcomes.add(cause.why)
      }
    expect([...outcomes]).toEqual(expect.arrayContaining(['read', 'broken', 'old-word']))
  })
})

test.each([
  ['ofd', zipSync({ 'OFD.xml': strToU8('<OFD/>') })],
  ['picture', imageFile('png')],
  [
    'picture',
    zipSync({ 'word/document.xml': strToU8('<body><p><r><drawing><pic></pic></drawing></r></p></body>') }),
  ],
  ['picture', strToU8('<html><body><img src="scan.jpg"></body></html>')],
])('names a file that has no text to read as %s', (why, bytes) =>
  expect(importOf(bytes)).rejects.toThrow(why),
)
