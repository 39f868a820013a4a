/** 公示: the notice for the board. The public page opens with the same sentences. */
import { zlibSync } from 'fflate'
import { toHexString } from 'lib0/buffer'
import { digest } from 'lib0/hash/sha256'
import { encode } from 'uqr'
import { dayAt, isoDate } from '#shared/plan/calendar/days.ts'
import { type FileContents, FileHash } from '#shared/plan/files/file.ts'
import { writePng } from '#shared/plan/files/imageFormats.ts'
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import { paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { ImageBlock } from '#shared/reading/render/tree.ts'
import { adoptedBy } from '#shared/record/adoption/bodies.ts'
import type { Publication } from '#shared/record/publicity.ts'
import { closingNotes } from '../export/adoption.ts'
import { field, type Paper, POINTS, prose, signed, title } from './blocks.ts'
import type { Facts } from './facts.ts'
import { isOfficeLink, OFFICE_ONLY } from './officeLink.ts'
import { inLanguages } from './words.ts'

/** Pixels per module, so that a word processor's smoothing leaves the edges sharp. */
const SCALE = 8
/** In percent of the text width: 45 mm. */
const SIZE = 29

/** A QR code as a picture, because WPS and older Word cannot show SVG. */
function qrImage(text: string, alt: string): { image: ImageBlock; files: FileContents } {
  const { data, size } = encode(text, { ecc: 'M', border: 4 })
  // At one bit a pixel a module is one byte. Each row starts with its filter type.
  const rows = data.flatMap((row) =>
    Array.from({ length: SCALE }, () => [0, ...row.map((dark) => (dark ? 0 : 255))]),
  )
  const side = size * SCALE
  const bytes = writePng(side, zlibSync(Uint8Array.from(rows.flat())))
  const file = FileHash.parse(toHexString(digest(bytes)))
  return {
    image: { type: 'image', id: null, file, width: side, height: side, size: SIZE, alt, align: 'center' },
    files: new Map([[file, { type: 'png', bytes }]]),
  }
}

export const PUBLIC_NOTICE_WORDS = inLanguages({
  'zh-Hans': {
    title: (plan: string) => ['关于', `${plan}的公示`],
    adopted: ({ plan, date, name, isAmendment }: Facts) =>
      `${plan}已于${date}经${name}${isAmendment ? '修订' : '表决'}通过，现予公示。`,
    period: (from: string, until: string) => `公示期：${from}至${until}`,
    objections: (committee: string) => `如有异议，请在公示期内向${committee}反映。`,
    scan: '扫码查看全文、提出异议',
  },
  'zh-Hant': {
    title: (plan) => ['關於', `${plan}的公示`],
    adopted: ({ plan, date, name, isAmendment }) =>
      `${plan}已於${date}經${name}${isAmendment ? '修訂' : '表決'}通過，現予公示。`,
    period: (from, until) => `公示期：${from}至${until}`,
    objections: (committee) => `如有異議，請在公示期內向${committee}反映。`,
    scan: '掃碼查看全文、提出異議',
  },
  en: {
    title: (plan) => [`Public notice: ${plan}`],
    adopted: ({ plan, date, name, isAmendment }) =>
      `${plan} was ${isAmendment ? 'amended' : 'adopted'} on ${date} ${adoptedBy(name)}, and is now published.`,
    period: (from, until) => `Notice period: ${from} to ${until}`,
    objections: (committee) => `Send any objection to ${committee} within this period.`,
    scan: 'Scan to read the plan or to object',
  },
})

/** The first and last day of the period, in the time zone of the chair who published it. */
export function noticePeriodOf(
  { at, closesAt, utcOffset }: Publication,
  { lang, locale }: Facts,
): [string, string] {
  const day = (time: number): string => formatDate(isoDate(dayAt(time + utcOffset * 60_000)), lang, locale)
  return [day(at), day(closesAt - 1)]
}

export function publicNotice(facts: Facts, page: Publication, url: string): Paper {
  const own = PUBLIC_NOTICE_WORDS[facts.lang]
  const [from, until] = noticePeriodOf(page, facts)
  const { image, files } = qrImage(url, own.scan)
  const captions = isOfficeLink(url) ? [own.scan, OFFICE_ONLY[facts.lang]] : [own.scan]
  return {
    footer: facts.codeLine,
    files,
    blocks: [
      title(own.title(facts.plan)),
      ...prose(
        own.adopted(facts),
        own.period(from, until),
        own.objections(facts.committee),
        field(facts, facts.words.contact, page.contact || facts.meeting.contact),
      ),
      image,
      ...captions.map((caption) => laidOut(paragraph(caption, 'center'), { points: POINTS.small })),
      ...signed(facts.committee, from),
      ...closingNotes(facts.corrections),
    ],
  }
}
