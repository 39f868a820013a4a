import { basename } from 'node:path'
import MarkdownIt from 'markdown-it'

const PAGES = [
  ...['home', 'editing', 'import-export', 'adoption', 'year', 'browsers', 'privacy', 'glossary'].map(
    (name) => `use/${name}.md`,
  ),
  'operate/backup.md',
  'operate/deployment.md',
]

/** The screens' help topics (client/ui/helpTopics.ts) that each page or heading answers. */
const TOPICS: Record<string, string[]> = {
  home: ['start', 'federation'],
  'home-bring-people-in': ['inviting', 'people', 'asking', 'devices'],
  'home-reminders': ['reminders'],
  editing: ['writing', 'goals', 'history'],
  'editing-share-out-the-work-and-the-money': ['table'],
  'editing-check': ['check'],
  'editing-edit-together': ['offline'],
  'editing-comment-and-suggest': ['comments'],
  'editing-polish-elsewhere': ['polishing'],
  'import-export-import': ['import'],
  'import-export-export': ['export'],
  'adoption-consult': ['consultation'],
  'adoption-vote': ['voting'],
  'adoption-papers': ['papers'],
  'adoption-publish': ['publishing'],
  'adoption-amend-or-correct': ['corrections'],
  'adoption-verification': ['verifying'],
  'year-report-progress': ['progress'],
  'year-see-the-year': ['months'],
  'year-summaries': ['summary'],
  'year-next-years-plan': ['nextYear'],
  browsers: ['problems'],
  backup: ['backups'],
  'backup-recovering-from-devices': ['recovery'],
  'deployment-office-network': ['network'],
  'deployment-https-on-a-lan': ['https'],
}

const nameOf = (path: string): string => basename(path, '.md')

/** A heading's id, as GitHub makes it. */
const slugOf = (title: string): string =>
  title
    .toLowerCase()
    .replace(/<[^>]*>|[^\p{L}\d -]/gu, '')
    .replaceAll(' ', '-')

/** Code and glosses in brackets are matched only to be left alone. */
const LABEL = /`[^`]*`|\(\p{sc=Han}+\)|\p{sc=Han}[\p{sc=Han}，]*/gu

/**
 * Joins the pages, each one heading level down, and names buttons as the English screens do. A link to a page that is
 * not among them becomes its text.
 */
export function englishPages(read: (path: string) => string, labels: ReadonlyMap<string, string>): string {
  const english = (label: string): string => (labels.has(label) ? `“${labels.get(label)}”` : label)
  let contents = ''
  const pages = PAGES.map((path) => {
    const name = nameOf(path)
    return (
      new MarkdownIt()
        .render(name === 'glossary' ? read(path) : read(path).replaceAll(LABEL, english))
        .replaceAll(/<h([1-5])>(.+)<\/h\1>/gu, (_, level: string, title: string) => {
          const id = level === '1' ? name : `${name}-${slugOf(title)}`
          if (level === '1') contents += `<a href="#${id}">${title}</a>`
          const topics = (TOPICS[id] ?? []).map((topic) => `<span id="${topic}"></span>`).join('')
          return `<h${Number(level) + 1} id="${id}">${topics}${title}</h${Number(level) + 1}>`
        })
        .replaceAll(
          /<a href="(?!#|https?:)([^"#]*)(?:#([^"]*))?">(.*?)<\/a>|<a href="#([^"]*)">/gsu,
          linkIn(name),
        )
        .replaceAll(/<img [^>]*>/gu, '')
        // Scrollable blocks must be reachable by keyboard.
        .replaceAll('<pre>', '<pre tabindex="0">')
    )
  })
  const nav = `<nav id="contents" aria-label="Contents">${contents}</nav>`
  return `<a href="/">Home</a><h1>Gongni user guide</h1>${nav}${pages.join('')}<a class="guide-contents" href="#contents">Contents</a>`
}

const linkIn =
  (name: string) =>
  (_: string, file?: string, anchor?: string, text = '', own?: string): string => {
    if (file === undefined) return `<a href="#${name}-${own}">`
    if (!PAGES.some((path) => nameOf(path) === nameOf(file))) return text
    return `<a href="#${nameOf(file)}${anchor ? `-${anchor}` : ''}">${text}</a>`
  }
