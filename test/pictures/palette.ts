/** Rewrites a screenshot as a PNG with a palette, because the pictures ship in Help. */
import { crc32, deflateSync } from 'node:zlib'
import type { Page } from 'playwright-core'

const COLOURS = 64

/** Colours are 0xRRGGBB. */
const channels = (colour: number): number[] => [colour >> 16, (colour >> 8) & 255, colour & 255]
const distance = (a: number, b: number): number =>
  [16, 8, 0].reduce((sum, shift) => sum + (((a >> shift) & 255) - ((b >> shift) & 255)) ** 2, 0)

/** Node has no PNG decoder, so the page reads the pixels. */
async function pixelsOf(page: Page, png: Buffer): Promise<number[]> {
  const dataUrl = await page.evaluate(async (file) => {
    const image = await createImageBitmap(new Blob([file]))
    const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d')
    if (canvas === null) throw new Error('no canvas')
    canvas.drawImage(image, 0, 0)
    // One string crosses to Node faster than an array.
    const reader = new FileReader()
    reader.readAsDataURL(new Blob([canvas.getImageData(0, 0, image.width, image.height).data]))
    await new Promise((resolve) => reader.addEventListener('loadend', resolve))
    return reader.result as string
  }, new Uint8Array(png))
  const rgba = Buffer.from(dataUrl.slice(dataUrl.indexOf(',') + 1), 'base64')
  return Array.from({ length: rgba.length / 4 }, (_, at) => rgba.readUIntBE(at * 4, 3))
}

/** Each round adds the colour whose pixels are the most wrong in sum, so flat areas keep their exact colour. */
function choosePalette(pixels: number[]): { palette: number[]; indexes: Map<number, number> } {
  const counts = new Map<number, number>()
  for (const colour of pixels) counts.set(colour, (counts.get(colour) ?? 0) + 1)
  const all = [...counts].map(([colour, count]) => ({ colour, count, error: Infinity }))
  const palette: number[] = []
  const indexes = new Map<number, number>()
  while (palette.length < COLOURS) {
    const worst = all.reduce((a, b) => (b.error > a.error ? b : a))
    for (const one of all) {
      const error = one.count * distance(one.colour, worst.colour)
      if (error >= one.error) continue
      one.error = error
      indexes.set(one.colour, palette.length)
    }
    palette.push(worst.colour)
  }
  return { palette, indexes }
}

function chunk(type: string, data: Iterable<number>): Buffer {
  const bytes = Buffer.from([0, 0, 0, 0, ...Buffer.from(type), ...data, 0, 0, 0, 0])
  bytes.writeUInt32BE(bytes.length - 12)
  bytes.writeUInt32BE(crc32(bytes.subarray(4, -4)), bytes.length - 4)
  return bytes
}

export async function withPalette(page: Page, png: Buffer): Promise<Buffer> {
  const [signature, size] = [png.subarray(0, 8), png.subarray(16, 24)]
  const [width, height] = [size.readUInt32BE(0), size.readUInt32BE(4)]
  const pixels = await pixelsOf(page, png)
  const { palette, indexes } = choosePalette(pixels)
  // Each row starts with a zero, for "no filter".
  const rows = Buffer.alloc((width + 1) * height)
  for (const [at, colour] of pixels.entries())
    rows[at + Math.floor(at / width) + 1] = indexes.get(colour) ?? 0
  return Buffer.concat([
    signature,
    // Eight bits a pixel, of colour type 3: an index into the palette.
    chunk('IHDR', [...size, 8, 3, 0, 0, 0]),
    chunk('PLTE', palette.flatMap(channels)),
    chunk('IDAT', deflateSync(rows, { level: 9 })),
    chunk('IEND', []),
  ])
}
