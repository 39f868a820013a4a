/**
 * Checks that a file holds only markup whose display the comparison can predict. Content is allowed by a list, so
 * anything new or unusual makes a file uncheckable instead of passing unseen.
 */
import { fieldName } from '#shared/reading/inputs/docx/looks.ts'
import { characterOf } from '#shared/reading/inputs/docx/runContent.ts'
import { changesReading, DARK_THEME_COLOURS, disguises, isPale, SYMBOL_FONT } from './formatting.ts'
import { descendants, valAttributes, type XmlNode } from './xmlTree.ts'

/** `formatting` may hide or distort text. `objects` show something that is not in the text. */
export type AuditObstacle = 'formatting' | 'objects'

const MARKERS = 'bookmarkStart bookmarkEnd commentRangeStart commentRangeEnd permStart permEnd proofErr sdt'
const BLOCKS = `p tbl ${MARKERS}`
const INLINE = `r hyperlink smartTag fldSimple ${MARKERS}`
/** What each element may hold. Names that end in Pr hold properties. */
const CONTENT = new Map(
  Object.entries({
    document: 'body background',
    body: `${BLOCKS} sectPr`,
    hdr: BLOCKS,
    ftr: BLOCKS,
    tbl: `tblPr tblGrid tr ${MARKERS}`,
    tblGrid: 'gridCol',
    tr: `trPr tblPrEx tc ${MARKERS}`,
    tc: `tcPr ${BLOCKS}`,
    p: `pPr ${INLINE}`,
    hyperlink: INLINE,
    fldSimple: INLINE,
    smartTag: `smartTagPr ${INLINE}`,
    sdt: 'sdtPr sdtEndPr sdtContent',
    r: 'rPr t tab br cr noBreakHyphen softHyphen lastRenderedPageBreak fldChar instrText commentReference drawing',
  }).map(([name, list]) => [name, new Set(list.split(' '))]),
)
const PROPERTIES = /Pr(?:Ex)?$/u
/** What the body's reader acts on wherever it is. */
const READ =
  /^(?:p|r|t|delText|instrText|fldChar|fldSimple|symEx|tbl|tr|tc|txbxContent|pic|imagedata|dataBinding)$/u
const READ_ATTRIBUTES =
  /^(?:val|type|fldCharType|instr|ilvl|numId|abstractNumId|styleId|default|fill|line\w*|hRule|w)$/u
/** Extensions that change no text. */
const HARMLESS = /^(?:ligatures|cntxtAlts|numForm|numSpacing|footnoteColumns|docfield(?:Start|End))$/u
/** The elements of a plain picture in a line of text. */
const PICTURE = new Set(
  (
    'drawing inline extent effectExtent docPr cNvGraphicFramePr graphicFrameLocks graphic graphicData pic nvPicPr ' +
    'cNvPr cNvPicPr picLocks blipFill blip extLst ext useLocalDpi srcRect stretch fillRect spPr xfrm off prstGeom ' +
    'avLst noFill ln miter round headEnd tailEnd'
  ).split(' '),
)
/** Three pixels, in EMU. */
const MIN_PICTURE = 28_000

function isPlainPicture(drawing: XmlNode): boolean {
  const nodes = descendants(drawing)
  return (
    nodes.some(({ name }) => name === 'pic') &&
    nodes.every(({ name, attributes }) => {
      const { hidden = '0', link, prst = 'rect', rot = '0', cx, cy } = attributes
      const isCropped =
        /^(?:srcRect|fillRect)$/u.test(name) && Object.values(attributes).some((edge) => Number(edge) !== 0)
      const isTiny = Math.max(Number(cx), Number(cy)) < MIN_PICTURE
      const isShown =
        /^(?:0|false)$/u.test(hidden) &&
        link === undefined &&
        prst === 'rect' &&
        Number(rot) % 5_400_000 === 0
      return PICTURE.has(name) && isShown && !isCropped && !isTiny
    })
  )
}

/** Word's own way to write a symbol, where both alternatives agree, or WPS's marks, which hold no text. */
function isPlainAlternative(node: XmlNode): boolean {
  const [choice = [], fallback = [], ...others] = node.children.map((one) => descendants(one).slice(1))
  const [symbol, text] = [choice[0], fallback[0]]
  if (others.length > 0 || choice.length > 1 || fallback.length > 1) return false
  if (symbol?.name === 'symEx') return text?.name === 't' && text.isWord && text.text === characterOf(symbol)
  return [symbol, text].every((one) => one === undefined || (!one.isWord && HARMLESS.test(one.name)))
}

/** WPS repeats a colour from the theme in this extension. */
const isDarkFill = (node: XmlNode): boolean =>
  descendants(node)
    .map(({ name }) => name)
    .join() === 'textFill,solidFill,schemeClr' &&
  valAttributes(descendants(node), /Clr$/u).every((colour) => DARK_THEME_COLOURS.test(colour))

const isSpoofed = ({ foreign }: XmlNode): boolean => foreign.some((name) => READ_ATTRIBUTES.test(name))

const repeatsProperty = ({ name, children }: XmlNode): boolean =>
  /^(?:pPr|rPr|numPr|tcPr|lvl)$/u.test(name) &&
  new Set(children.map((child) => child.name)).size < children.length

/** `isDefinition`: the node is in a style or a list. */
function isPlainFormat(node: XmlNode, parent: string, isDefinition: boolean): boolean {
  const { name, attributes, children } = node
  // Word names the font of an emoji in both alternatives.
  if (name === 'AlternateContent')
    return children
      .flatMap((one) => one.children)
      .every((font) => font.name === 'rFonts' && isPlainFormat(font, parent, isDefinition))
  if (!node.isWord) return (HARMLESS.test(name) && children.length === 0) || isDarkFill(node)
  if (READ.test(name) || isSpoofed(node) || repeatsProperty(node) || disguises(name, attributes, parent))
    return false
  if (name === 'rPr' && children.some((child) => child.isWord && child.children.length > 0)) return false
  if (isDefinition && changesReading(name, attributes)) return false
  // A bullet's font does not apply to the text.
  const isBullet = name === 'lvl' && valAttributes(children, /^numFmt$/u)[0] === 'bullet'
  const owner = name === 'rPr' ? parent : isBullet ? 'bullet' : name
  return children.every((child) => isPlainFormat(child, owner, isDefinition))
}

function auditNode(node: XmlNode, parent: string): AuditObstacle | null {
  const { name, children } = node
  if (name === 'drawing') return node.isWord && isPlainPicture(node) ? null : 'objects'
  if (PROPERTIES.test(name) || name === 'background')
    return isPlainFormat(node, parent, false) ? null : 'formatting'
  if (isSpoofed(node) || (name === 'gridCol' && disguises('tcW', node.attributes, parent)))
    return 'formatting'
  const allowed = CONTENT.get(name === 'sdtContent' ? parent : name)
  for (const [index, child] of children.entries()) {
    if (child.name === 'AlternateContent' && !child.isWord && isPlainAlternative(child)) continue
    // Properties come first, and once.
    const isMisplaced = /^(?:p|r|tc)Pr$/u.test(child.name) && index > 0
    if (!child.isWord || !allowed?.has(child.name) || isMisplaced) return 'objects'
    const obstacle = auditNode(child, name === 'sdt' || name === 'sdtContent' ? parent : name)
    if (obstacle !== null) return obstacle
  }
  return null
}

/** Other fields may show new text when the file is opened or printed. */
function hasOnlyFields(root: XmlNode, allowed: readonly string[]): boolean {
  const codes: string[] = []
  let isCode = false
  for (const { name, attributes, text } of descendants(root)) {
    if (name === 'fldSimple') codes.push(attributes['instr'] ?? '')
    else if (name === 'fldChar') {
      isCode = attributes['fldCharType'] === 'begin'
      if (isCode) codes.push('')
    } else if (name === 'instrText') codes.push(isCode ? (codes.pop() ?? '') + text : '')
  }
  // A number format can hold any words.
  return codes.every((code) => allowed.includes(fieldName(code)) && !/\\[#@]/u.test(code))
}

/** The body, a header or a footer. */
export const auditContent = (root: XmlNode, fields: readonly string[]): AuditObstacle | null =>
  auditNode(root, '') ?? (hasOnlyFields(root, fields) ? null : 'objects')

const keyOf = ({ name, attributes }: XmlNode): string =>
  `${name} ${attributes[name === 'style' ? 'styleId' : `${name}Id`]}`

/** The definitions that are named, with those that they name in turn. Null if an id is defined twice. */
function usedDefinitions(definitions: readonly XmlNode[], content: readonly XmlNode[]): XmlNode[] | null {
  const byKey = new Map(definitions.map((node) => [keyOf(node), node]))
  if (byKey.size < definitions.length) return null
  const used = new Set(
    definitions.filter(({ name, attributes }) => name === 'docDefaults' || 'default' in attributes),
  )
  const addReferenced = (root: XmlNode): void => {
    for (const { name, attributes } of descendants(root)) {
      const kind = /^(?:pStyle|rStyle|tblStyle|basedOn)$/u.test(name) ? 'style' : name.replace(/Id$/u, '')
      const named = kind === name ? undefined : byKey.get(`${kind} ${attributes['val']}`)
      if (named) used.add(named)
    }
  }
  content.forEach(addReferenced)
  for (const definition of used) addReferenced(definition)
  return [...used]
}

type Definitions = Partial<Record<'styles' | 'numbering' | 'fontTable' | 'theme' | 'settings', XmlNode>>

function hasPlainFonts({ fontTable, theme, settings }: Definitions): boolean {
  const [fonts = [], themed = [], set = []] = [fontTable, theme, settings].map((root) =>
    root ? descendants(root) : [],
  )
  const colours = themed
    .filter(({ name }) => name === 'dk1' || name === 'hlink')
    .flatMap(({ children }) => children)
  const faces = themed
    .filter(({ name }) => name === 'latin' || name === 'ea')
    .map((one) => one.attributes['typeface'] ?? '')
  const substitutes = fonts
    .filter(({ attributes }) => !SYMBOL_FONT.test(attributes['name'] ?? ''))
    .flatMap((font) => valAttributes(font.children, /^altName$/u))
  return (
    ![...faces, ...substitutes].some((name) => SYMBOL_FONT.test(name)) &&
    !colours.some(({ attributes }) => isPale(attributes['lastClr'] ?? attributes['val'])) &&
    set.every(({ name, attributes }) => name !== 'clrSchemeMapping' || attributes['t1'] === 'dark1')
  )
}

/** Such a font can draw any character as another. WPS embeds ordinary ones when it saves, so it is no sign of tampering. */
export const embedsFont = ({ fontTable }: Definitions): boolean =>
  fontTable !== undefined && descendants(fontTable).some(({ name }) => name.startsWith('embed'))

/** The styles, lists and fonts that `content` uses. */
export function auditDefinitions(parts: Definitions, content: readonly XmlNode[]): AuditObstacle | null {
  const all = [parts.styles, parts.numbering].flatMap((root) => root?.children ?? [])
  const used = usedDefinitions(
    all.filter(({ name }) => name !== 'latentStyles'),
    content,
  )
  const isPlain = all.every(({ isWord }) => isWord) && used?.every((node) => isPlainFormat(node, '', true))
  return isPlain && hasPlainFonts(parts) ? null : 'formatting'
}
