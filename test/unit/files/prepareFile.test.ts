import { createHash } from 'node:crypto'
import { zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { downloadName, FileError, ImageType, MAX_FILE_BYTES } from '#shared/plan/files/file.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { geotagged, imageFile, LOCATION, PDF } from '../../harness/images.ts'

test.each(ImageType.options)('removes the location from a %s and keeps the picture', (type) => {
  const file = prepareFile(geotagged(type))
  expect(Buffer.from(file.bytes).includes(LOCATION)).toBe(false)
  expect(file).toEqual(prepareFile(imageFile(type)))
  expect(Buffer.from(file.bytes).subarray(-60)).toEqual(imageFile(type).subarray(-60))
  const hash = createHash('sha256').update(file.bytes).digest('hex')
  expect(file).toMatchObject({ type, hash, width: 240, height: 120 })
})

test.each(['jpg', 'png'] as const)('keeps the orientation of a %s, and is idempotent', (type) => {
  const file = prepareFile(geotagged(type, 6))
  expect(file).toMatchObject({ width: 120, height: 240 })
  expect(prepareFile(file.bytes)).toEqual(file)
})

test.each(ImageType.options)('rejects a %s truncated at any byte', (type) => {
  const whole = imageFile(type)
  for (let end = 0; end < whole.length; end++)
    expect(() => prepareFile(whole.subarray(0, end))).toThrow(FileError)
})

test('detects the type from the content', () => {
  expect(prepareFile(PDF).type).toBe('pdf')
  const sheet = zipSync({ 'xl/workbook.xml': PDF })
  expect(prepareFile(sheet).type).toBe('xlsx')
  expect(prepareFile(zipSync({ 'a.xlsx': sheet, 'word/document.xml': PDF }, { level: 0 })).type).toBe('docx')
  for (const other of [zipSync({ 'a.exe': PDF }), Buffer.from('<svg/>'), Buffer.from('MZ')])
    expect(() => prepareFile(other)).toThrow('unsupported')
  expect(downloadName('../名单.exe', 'pdf')).toBe('.._名单.pdf')
})

test('limits bytes and pixels', () => {
  expect(() => prepareFile(Buffer.concat([PDF], MAX_FILE_BYTES + 1))).toThrow('too-large')
  const huge = imageFile('png')
  for (const at of [16, 20]) huge.writeUInt32BE(20_000, at)
  expect(() => prepareFile(huge)).toThrow('too-many-pixels')
})
