import { decodeUtf8 } from 'lib0/string'
import { z } from 'zod'
import { BUNDLE_FORMAT, encodeLine, LATEST_VERSION } from './format.ts'

export type LineFault =
  | 'not-a-bundle'
  | 'newer'
  | 'altered'
  | 'truncated'
  | 'signature'
  | 'not-adopted'
  | 'correction'

/** `line` counts from 1. */
export class BundleError extends Error {
  readonly fault: LineFault
  readonly line: number
  constructor(fault: LineFault, line: number) {
    super(`${fault} at line ${line}`)
    this.fault = fault
    this.line = line
  }
}

const LINE_FEED = 0x0a
const Envelope = z.object({ type: z.string(), data: z.unknown() })
const NewerHeader = z.object({
  format: z.literal(BUNDLE_FORMAT),
  version: z.int().gt(LATEST_VERSION),
})

export type BundleLine = z.infer<typeof Envelope> & { check: string }

/** Null unless encoding the line again gives the same text. */
function decodeLine(bytes: Uint8Array, previous: string): BundleLine | null {
  try {
    const text = decodeUtf8(bytes)
    const { type, data } = Envelope.parse(JSON.parse(text))
    const { check, line } = encodeLine(previous, type, data)
    return line === text ? { type, data, check } : null
  } catch {
    return null
  }
}

/** Reads a bundle's lines, checking their form and their chain. Throws BundleError. */
export function readBundleLines(bytes: Uint8Array): BundleLine[] {
  const lines: BundleLine[] = []
  let start = 0
  while (lines.at(-1)?.type !== 'end') {
    const number = lines.length + 1
    const end = bytes.indexOf(LINE_FEED, start) + 1
    const line = end === 0 ? null : decodeLine(bytes.subarray(start, end), lines.at(-1)?.check ?? '')
    if (line === null)
      throw new BundleError(number === 1 ? 'not-a-bundle' : end === 0 ? 'truncated' : 'altered', number)
    if (number === 1 && NewerHeader.safeParse(line.data).success) throw new BundleError('newer', number)
    lines.push(line)
    start = end
  }
  if (start < bytes.length) throw new BundleError('altered', lines.length + 1)
  return lines
}
