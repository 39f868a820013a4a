/** What the test plants, by the row of the guide's privacy table that says who sees it. */
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { imageFile } from '../../harness/images.ts'

/** Begins every planted word, so that one search finds them all. */
export const MARK = '暗号'

const NAMES = [
  'draft',
  'sharedText',
  'adoptedText',
  'deleted',
  'withdrawnText',
  'overwritten',
  'correctedGoal',
  'correctedOwner',
  'backlog',
  'conflict',
  'draftNote',
  'factWarning',
  'versionName',
  'stamped',
  'internal',
  'internalReply',
  'internalAnswer',
  'internalQuote',
  'early',
  'earlyReply',
  'consulted',
  'consultedQuote',
  'objection',
  'listed',
  'contact',
  'report',
  'addedWork',
  'attachment',
  'attachmentName',
  'replacedName',
  'remainingName',
  'evidenceName',
  'sharedAttachment',
  'sharedName',
] as const

/** Each ends with a letter, so that none is a part of another. */
export const WORDS = Object.fromEntries(NAMES.map((name, index) => [name, `${MARK}${index}x`])) as Record<
  (typeof NAMES)[number],
  string
>

export const pdfOf = (words: string) => prepareFile(Buffer.from(`%PDF-1.4\n${words}\n%%EOF\n`))

export const IMAGES = { deleted: prepareFile(imageFile('jpg')), adopted: prepareFile(imageFile('png')) }

export const FORMER_OWNER = '欧阳雪梅'
export const VOTES_FOR = 1_873

type Secrets = Record<string, string | Uint8Array | RegExp>

const words = (...names: (keyof typeof WORDS)[]): Secrets =>
  Object.fromEntries(names.map((name) => [name, WORDS[name]]))

/** `device` is the id of a bystander's device. The rows are in the guide's order. */
export const secretsByRow = (device: string): Record<string, Secrets> => ({
  'A draft that is not shared': words('draft'),
  'A draft that is shared, or in consultation': words('sharedText'),
  'The adopted text': { ...words('adoptedText'), image: IMAGES.adopted.bytes },
  'Deleted words and pictures, History, conflicts and drafting notes': {
    ...words('deleted', 'withdrawnText', 'overwritten', 'backlog', 'conflict'),
    ...words('correctedGoal', 'correctedOwner'),
    ...words('draftNote', 'factWarning', 'versionName', 'stamped'),
    image: IMAGES.deleted.bytes,
    formerOwner: FORMER_OWNER,
  },
  'Internal comments': words('internal', 'internalReply', 'internalAnswer', 'internalQuote'),
  'Other comments from before a consultation': words('early', 'earlyReply'),
  'A consultation’s comments, and objections': words('consulted', 'consultedQuote', 'objection'),
  'The list of members': words('listed'),
  'Other people’s devices': { device },
  'Who voted how': { vote: '"choice":"no"' },
  'The tally': { tally: /(?<![\w.-])1,?873(?![\w-])/u },
  Contacts: words('contact'),
  Reports: words('report', 'addedWork'),
  'Attachments and their names': words(
    'attachment',
    'attachmentName',
    'replacedName',
    'remainingName',
    'evidenceName',
  ),
  'Attachments that their author shares': words('sharedAttachment', 'sharedName'),
})
