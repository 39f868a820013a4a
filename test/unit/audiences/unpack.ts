import { gunzipSync } from 'node:zlib'
import { unzipSync } from 'fflate'
import { type WordStamp, STAMP_NAMESPACE } from '#shared/reading/inputs/docx/stamp.ts'

const BASE64 = /[\w+/-]{24,}/gu
/** Enough for base64 in a line of a packed archive, or for a Word file's image in a zip. */
const MAX_DEPTH = 4

function inner(bytes: Buffer): Uint8Array[] {
  if (bytes.toString('latin1', 0, 4) === 'PK\u0003\u0004') return Object.values(unzipSync(bytes))
  if (bytes.toString('hex', 0, 3) === '1f8b08') return [gunzipSync(bytes)]
  return Array.from(new Set(bytes.toString('latin1').match(BASE64)), (run) => Buffer.from(run, 'base64'))
}

/**
 * What may stand within a secret, by how the bytes begin: tags, a calendar's folds, and in JSON the escapes of nested
 * JSON and the breaks between an array's strings, such as the parts of a search's snippet.
 */
const BREAKS = [
  [/^</u, /<[^>]*>/gu],
  [/^BEGIN:/u, /\r\n /gu],
  [/^[[{]/u, /\\*",\\*"|\\/gu],
] as const

/** The bytes, also without their breaks, and all that is zipped, gzipped or in base64 within them. */
export function unpack(packed: Uint8Array, depth = 0): Buffer[] {
  const bytes = Buffer.from(packed)
  const joined = BREAKS.filter(([start]) => start.test(bytes.toString('latin1', 0, 6))).map(([, breaks]) =>
    Buffer.from(bytes.toString('latin1').replaceAll(breaks, ''), 'latin1'),
  )
  return [
    bytes,
    ...joined,
    ...(depth < MAX_DEPTH ? inner(bytes) : []).flatMap((one) => unpack(one, depth + 1)),
  ]
}

/** The stamps of the Word files among these unpacked parts. */
export const stampsIn = (parts: readonly Buffer[]): WordStamp[] =>
  parts.flatMap((part) => {
    const encoded = part.includes(STAMP_NAMESPACE)
      ? /<stamp[^>]*>([^<]+)/u.exec(part.toString())?.[1]
      : undefined
    const [format = '', tag = '', version = '', data = ''] = encoded?.split('.') ?? []
    return encoded === undefined ? [] : { format, tag, version, data }
  })
