/** The verification bundle's format, specified in docs/develop/formats.md. */
import { z } from 'zod'
import { hasAsciiAt } from '#shared/plan/files/bytes.ts'
import { embedFiles } from '#shared/plan/files/embeddedFile.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { Fingerprint } from '#shared/record/adoption/events.ts'
import { fingerprintOf, type FrozenPlan } from '#shared/record/adoption/frozen.ts'
import type { Seal } from '#shared/record/adoption/seal.ts'
import type { RawEvent } from '#shared/record/events.ts'
import { canonical } from '#shared/record/journal.ts'

export const BUNDLE_FORMAT = 'gongni-bundle'
export const LATEST_VERSION = 4
export const MAX_BUNDLE_BYTES = 256 * 1024 * 1024

export const isDocumentName = (name: string): boolean =>
  /\.(?:doc[xm]?|wps|rtf|odt|pdf|xlsx?|html?|txt|md|jpe?g|png)$/iu.test(name)

/** Tells a bundle, even a damaged one, from the documents that people also bring to be checked. */
export const isBundle = (name: string, bytes: Uint8Array): boolean =>
  !hasAsciiAt(bytes, 'PK') && (hasAsciiAt(bytes, '{"') || !isDocumentName(name))

export const BundleHeader = z.object({
  format: z.literal(BUNDLE_FORMAT),
  version: z.int().min(1).max(LATEST_VERSION),
  plan: PlanId,
  fingerprint: Fingerprint,
  committee: z.string(),
  /** The events' authors. */
  people: z.array(z.object({ id: UserId, name: z.string() })),
})
export type BundleHeader = z.infer<typeof BundleHeader>

export type BundleContent = {
  header: BundleHeader
  text: FrozenPlan
  events: RawEvent[]
  seal: Seal
  files?: FileContents
  /** The public key that signs the file. It differs from the seal's once the committee has changed servers. */
  issuer?: string
}
export type LineType = 'header' | 'text' | 'event' | 'file' | 'seal' | 'end'

/** A line with its line feed. `check` chains it to the previous line, which locates a change. */
export function encodeLine(previous: string, type: string, data: unknown): { check: string; line: string } {
  const check = fingerprintOf(`${previous}\n${canonical({ data, type })}`)
  return { check, line: `${canonical({ check, data, type })}\n` }
}

/** The text that the last line signs, given the `check` of the line before it. */
export const endText = (check: string): string => `gongni-bundle\n${check}`

export async function writeBundle(
  { header, text, events, seal, files, issuer = seal.key }: BundleContent,
  sign: (text: string) => string | Promise<string>,
): Promise<string> {
  let [file, previous] = ['', '']
  const append = (type: LineType, data: unknown): void => {
    const { check, line } = encodeLine(previous, type, data)
    file += line
    previous = check
  }
  append('header', header)
  append('text', text)
  for (const event of events) append('event', event)
  for (const image of embedFiles(files)) append('file', image)
  append('seal', seal)
  append('end', { signature: await sign(endText(previous)), ...(issuer === seal.key ? {} : { key: issuer }) })
  return file
}
