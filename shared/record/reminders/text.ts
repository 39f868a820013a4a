import type { PlanId } from '#shared/plan/ids.ts'
import type { Consultation } from '../consultation.ts'

const MAX_CHARACTERS = 60
/** From an ASCII sign to its full-width form. */
const FULL_WIDTH_OFFSET = 0xfee0

/** A user's words as one short line that no chat service reads as a mention or as markup. */
export function inert(text: string): string {
  const characters = Array.from(
    text
      .replace(/\p{Cf}/gu, '')
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .replace(/[@<>[\]*~`&]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) + FULL_WIDTH_OFFSET))
      .trim(),
  )
  return characters.slice(0, MAX_CHARACTERS).join('') + (characters.length > MAX_CHARACTERS ? '…' : '')
}

/** Identifies a consultation's announcement. A new deadline makes a new one. */
export const announcementKey = (plan: PlanId, { announcedAt, deadline }: Consultation): string =>
  `consultation ${plan} ${announcedAt} ${deadline?.closesAt ?? 0}`
