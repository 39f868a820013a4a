import { unzipSync, type UnzipFileFilter, type UnzipFileInfo } from 'fflate'
import { MAX_FILE_BYTES } from '#shared/plan/files/file.ts'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { type DecodeAs, UnreadableFile } from '../decode.ts'
import { MAX_BYTES_WITH_IMAGES } from '../importLimit.ts'
import { BadXml, type WordElement, visitXml } from './xml.ts'

/** More entries than any Office file has. */
const MAX_ENTRIES = 2_000
const MAX_INFLATED_BYTES = 100 * 1024 * 1024
const XML_PART = /\.(?:xml|rels)$/u
const CUSTOM_XML = /^customXml\/item\d+\.xml$/u

/** `type` is the last segment of the relationship's type, such as `styles`. */
type Relationship = { id: string; type: string; path: string }

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1)

const relationshipsPath = (part: string): string =>
  `${folderOf(part)}_rels/${part.slice(folderOf(part).length)}.rels`

function resolvePath(from: string, target: string): string {
  const segments: string[] = []
  for (const segment of (target.startsWith('/') ? target : folderOf(from) + target).split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  }
  return segments.join('/')
}

/** A package's entries, listed without unpacking them. None if it is no package, or has too many. */
function entriesOf(bytes: Uint8Array): UnzipFileInfo[] {
  const entries: UnzipFileInfo[] = []
  const filter: UnzipFileFilter = (entry) => {
    if (entries.push(entry) > MAX_ENTRIES) throw new UnreadableFile('too-large')
    return false
  }
  try {
    unzipSync(bytes, { filter })
    return entries
  } catch {
    return []
  }
}

/** The packed size of a .docx without its images. For any other file, its whole size. */
function sizeWithoutImages(bytes: Uint8Array): number {
  let [images, rest] = [0, 0]
  for (const { name, size } of entriesOf(bytes))
    if (name.startsWith('word/media/') && !XML_PART.test(name)) images += size
    else rest += size
  // An image may declare a false size.
  return Math.max(rest, bytes.length - images)
}

/** Whether a file is a package with this part, judged without unpacking it. */
export const hasPart = (bytes: Uint8Array, path: string): boolean =>
  entriesOf(bytes).some(({ name }) => name === path)

/** The XML parts of a .docx or .xlsx; images stay packed. Throws UnreadableFile. */
export class OfficePackage {
  readonly files: ReadonlyMap<string, Uint8Array>
  private readonly decodeAs: DecodeAs
  private readonly bytes: Uint8Array
  /** Of all entries, in lower case, as Word compares them. */
  private readonly names: string[] = []

  constructor(bytes: Uint8Array, decodeAs: DecodeAs) {
    this.decodeAs = decodeAs
    this.bytes = bytes
    let size = 0
    try {
      const files = unzipSync(bytes, {
        // An entry never inflates to more than the size it declares.
        filter: ({ name, originalSize }) => {
          const isXml = XML_PART.test(name)
          const entries = this.names.push(name.toLowerCase())
          if (isXml) size += originalSize
          if (entries > MAX_ENTRIES || size > MAX_INFLATED_BYTES) throw new UnreadableFile('too-large')
          return isXml
        },
      })
      this.files = new Map(Object.entries(files))
    } catch (cause) {
      throw cause instanceof UnreadableFile ? cause : new UnreadableFile('broken')
    }
  }

  xml(path: string): string | null {
    const part = this.files.get(path)
    if (part === undefined) return null
    const text = this.decodeAs(part[0] === 0xff ? 'utf-16le' : part[0] === 0xfe ? 'utf-16be' : 'utf-8', part)
    if (text === null) throw new BadXml('not in its encoding')
    return text
  }

  mainPart(): string {
    return this.relationships('').find(({ type }) => type === 'officeDocument')?.path ?? 'word/document.xml'
  }

  hasMacros(): boolean {
    return this.names.some((name) => name.includes('vbaproject'))
  }

  /**
   * Whether another program could take other parts for the document than this class does: a name occurs twice, a
   * type that is in `single` does, or a part of the text cannot be found.
   */
  isAmbiguous(single: readonly string[]): boolean {
    const once = ['officeDocument', ...single]
    const found = ['', this.mainPart()].flatMap((part) => this.allRelationships(part))
    const keys = [...this.names, ...found.flatMap(({ type }) => (once.includes(type) ? `/${type}` : []))]
    const needed = [...once, 'header', 'footer']
    return (
      new Set(keys).size < keys.length ||
      found.some(({ type, path }) => needed.includes(type) && !this.files.has(path))
    )
  }

  /** The custom XML parts. */
  customXml(): string[] {
    return [...this.files.keys()].flatMap((path) => (CUSTOM_XML.test(path) ? (this.xml(path) ?? []) : []))
  }

  /** Visits a part's elements, if the part exists. */
  forEachElement(path: string, open: (element: WordElement) => void): void {
    visitXml(this.xml(path), { open })
  }

  private allRelationships(part: string): Relationship[] {
    const found: Relationship[] = []
    this.forEachElement(
      relationshipsPath(part),
      ({ attributes: { Id: id = '', Type: type = '', Target: target = '' } }) => {
        found.push({ id, type: type.slice(type.lastIndexOf('/') + 1), path: resolvePath(part, target) })
      },
    )
    return found
  }

  /** The XML parts that a part refers to, each once per type; '' is the package itself. */
  relationships(part: string): Relationship[] {
    const found = this.allRelationships(part).filter(({ path }) => this.files.has(path))
    return [...new Map(found.map((one) => [`${one.type} ${one.path}`, one])).values()]
  }

  /** The addresses of a part's links, by relationship id. */
  links(part: string): ReadonlyMap<string, string> {
    const links = new Map<string, string>()
    this.forEachElement(
      relationshipsPath(part),
      ({ attributes: { Id: id, Target: target, TargetMode: mode } }) => {
        if (id !== undefined && target !== undefined && mode === 'External') links.set(id, target)
      },
    )
    return links
  }

  /** Returns a function that inflates a part's embedded files on demand, by relationship id, within the size limits. */
  media(part: string): (id: string) => Uint8Array | undefined {
    const paths = new Map<string | undefined, string>()
    this.forEachElement(
      relationshipsPath(part),
      ({ attributes: { Id: id, Target: target = '', TargetMode: mode } }) => {
        if (mode !== 'External') paths.set(id, resolvePath(part, target))
      },
    )
    let total = 0
    return (id) => {
      const filter: UnzipFileFilter = ({ name, originalSize }) =>
        name === paths.get(id) &&
        originalSize <= MAX_FILE_BYTES &&
        (total += originalSize) <= MAX_INFLATED_BYTES
      try {
        return Object.values(unzipSync(this.bytes, { filter }))[0]
      } catch {
        // A damaged image does not make the text unreadable.
        return undefined
      }
    }
  }

  /** A part's text, with a space after each paragraph or comment. */
  text(path: string): string {
    let text = ''
    let isText = false
    visitXml(this.xml(path) ?? '', {
      open: ({ name }) => {
        isText = name === 't'
      },
      close: (name) => {
        isText = false
        if (name === 'p' || name === 'comment') text += ' '
      },
      text: (part) => {
        if (isText) text += part
      },
    })
    return text
  }
}

/** Whether a file is over the import's limits, judged without unpacking it. */
export const exceedsImportLimit = (bytes: Uint8Array): boolean =>
  bytes.length > MAX_IMPORT_BYTES &&
  (bytes.length > MAX_BYTES_WITH_IMAGES || sizeWithoutImages(bytes) > MAX_IMPORT_BYTES)
