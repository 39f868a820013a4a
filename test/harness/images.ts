import { readFileSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import * as Y from 'yjs'
import type { FileInfo } from '#shared/plan/files/file.ts'
import { imageAttrs } from '#shared/plan/blocks/image.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { type NodeJson, nodesOfBlocks } from '#shared/text/toNodes.ts'
import { testId } from './ids.ts'

/** 240 × 120 pixels: red on the left, blue on the right. */
export const imageFile = (type: 'jpg' | 'png' | 'gif' | 'webp'): Buffer<ArrayBuffer> =>
  readFileSync(new URL(`../fixtures/images/red-blue.${type}`, import.meta.url))

export const LOCATION = '31.2304N 121.4737E'
export const PDF = Buffer.from('%PDF-1.4\n%%EOF\n')

const join = (...parts: (string | Uint8Array)[]): Buffer<ArrayBuffer> =>
  Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : part)))
const hex = (digits: string): Buffer => Buffer.from(digits.replaceAll(' ', ''), 'hex')
const uint = (value: number, bytes: number): Buffer => hex(value.toString(16).padStart(bytes * 2, '0'))

/** Little-endian, with an orientation and a GPS directory. */
const exif = (orientation: number): Buffer =>
  join(
    hex(
      `49492a00 08000000 0200 1201 0300 01000000 0${orientation}000000 2588 0400 01000000 26000000 00000000`,
    ),
    hex('0100 1c00 0700 12000000 38000000 00000000'),
    LOCATION,
  )

const segment = (marker: string, data: Buffer): Buffer => join(hex(marker), uint(data.length + 2, 2), data)
const chunk = (data: Buffer): Buffer => join(uint(data.length - 4, 4), data, uint(crc32(data), 4))

/** The same image with LOCATION in each kind of metadata, and after its end. */
export function geotagged(type: 'jpg' | 'png' | 'gif', orientation = 1): Buffer<ArrayBuffer> {
  const plain = imageFile(type)
  const insert = (at: number, ...parts: (string | Buffer)[]) =>
    join(plain.subarray(0, at), ...parts, plain.subarray(at), LOCATION)
  if (type === 'gif') return insert(-1, '!\xfe', uint(LOCATION.length, 1), LOCATION, '\0')
  if (type === 'png')
    return insert(33, chunk(join('eXIf', exif(orientation))), chunk(join('tEXtGPS\0', LOCATION)))
  const others = ['ffe1', 'ffe2', 'ffed', 'fffe'].map((marker) => segment(marker, join(LOCATION)))
  return insert(2, segment('ffe1', join('Exif\0\0', exif(orientation))), ...others)
}

export const imageNode = (file: FileInfo): NodeJson => ({ type: 'image', attrs: imageAttrs(file, testId()) })

/** A small plan with `first` between two items of one month, and `second` in a table cell. */
export function illustratedDoc(first: FileInfo, second: FileInfo = first): Y.Doc {
  const { front, blocks } = readSource(
    '2026年工会工作计划\n一、月度安排\n三月份：\n1、举办讲座。\n2、走访职工。',
    testId,
  )
  for (const [column, text] of ['会场', '平面图'].entries())
    blocks.push({
      id: testId(),
      kind: 'cell',
      text,
      cell: { table: 0, row: 0, column, header: true },
      images: column === 0 ? [] : [{ ...imageAttrs(second, testId()), alt: '"会场" <图>', place: 'inside' }],
    })
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks, nodesOfBlocks(blocks).toSpliced(3, 0, imageNode(first)))
  return doc
}
