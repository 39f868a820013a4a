/** Formatting with which text that is in a file does not show, or shows as something else. */
type Attributes = Readonly<Record<string, string>>

const isOn = ({ val = '1' }: Attributes): boolean => !/^(?:0|false|off)$/u.test(val)

/** Measures with a unit (12pt) are rare enough to count as out of range. */
const isOutside = (value: string | undefined, min: number, max = Infinity): boolean =>
  value !== undefined && !(Number(value) >= min && Number(value) <= max)

/** From 0 for black to 1 for white; NaN for `auto`. */
function brightness(hex = 'auto'): number {
  const [red = 0, green = 0, blue = 0] = [0, 2, 4].map(
    (at) => (Number(`0x${hex.slice(at, at + 2)}`) / 255) ** 2.2,
  )
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

export const isPale = (hex: string | undefined): boolean => brightness(hex) > 0.3
const isDeep = (hex: string | undefined): boolean => brightness(hex) < 0.6

export const SYMBOL_FONT =
  /^symbol$|dings|dingbats|marlett|mt extra|outlook|specialty|mdl2|icons|blank|barcode/iu
export const DARK_THEME_COLOURS = /^(?:text1|dark1|tx1|dk1|hyperlink|hlink)$/u

const isOffPage = (attributes: Attributes): boolean =>
  Object.entries(attributes).some(([name, value]) =>
    name.endsWith('Chars') ? isOutside(value, -300, 2_500) : isOutside(value, -900, 8_000),
  ) ||
  Number(attributes['hanging'] ?? 0) - Number(attributes['left'] ?? attributes['start'] ?? 0) > 900 ||
  Number(attributes['hangingChars'] ?? 0) - Number(attributes['leftChars'] ?? 0) > 300

/** An A4 page on its side, in twips. */
const MAX_WIDTH = 16_840
const always = (): boolean => true

const RULES: Readonly<Record<string, (attributes: Attributes, parent: string) => boolean>> = {
  vanish: isOn,
  specVanish: isOn,
  hidden: (attributes, parent) => parent === 'trPr' && isOn(attributes),
  color: ({ val, themeColor = 'text1', themeTint }) =>
    isPale(val) || !DARK_THEME_COLOURS.test(themeColor) || themeTint !== undefined,
  shd: ({ val = 'clear', fill, themeFill = 'background1', themeFillShade }) =>
    !/^(?:clear|nil|pct(?:5|1\d))$/u.test(val) ||
    isDeep(fill) ||
    themeFill !== 'background1' ||
    themeFillShade !== undefined,
  highlight: ({ val = 'none' }) => !/^(?:none|white|yellow|green|cyan)$/u.test(val),
  background: ({ color, themeColor = 'background1' }) => isDeep(color) || themeColor !== 'background1',
  sz: ({ val }) => isOutside(val, 10, 200),
  w: ({ val }) => isOutside(val, 33, 200),
  position: ({ val }) => isOutside(val, -6, 6),
  spacing: ({ val, line, lineRule = 'auto' }) =>
    isOutside(val, -60, 600) || (lineRule !== 'atLeast' && isOutside(line, 160)),
  rFonts: (attributes, parent) =>
    parent !== 'bullet' && Object.values(attributes).some((name) => SYMBOL_FONT.test(name)),
  ind: isOffPage,
  tblInd: ({ w }) => isOutside(w, -1_500, 3_000),
  tblW: ({ w }) => isOutside(w?.replace('%', ''), 0, MAX_WIDTH),
  tcW: ({ w }) => w !== '0' && isOutside(w?.replace('%', ''), 10, MAX_WIDTH),
  trHeight: ({ hRule }) => hRule === 'exact',
  pgSz: ({ w, h }) => [w, h].some((side) => isOutside(side, 8_000)),
  pgMar: ({ top, right, bottom, left }) =>
    [top, right, bottom, left].some((side) => isOutside(side, 0, 4_000)),
  tab: ({ pos }) => isOutside(pos, -900, MAX_WIDTH),
  rtl: isOn,
  bidi: isOn,
  bidiVisual: isOn,
  fitText: always,
  framePr: always,
  tblpPr: always,
}

/** `parent` is the property's own parent, or that parent's if it is `rPr`. */
export const disguises = (name: string, attributes: Attributes, parent: string): boolean =>
  Object.hasOwn(RULES, name) && RULES[name]?.(attributes, parent) === true

/** In a style or a list, these would change text unseen by the body's reader. */
export const changesReading = (name: string, attributes: Attributes): boolean =>
  ((name === 'strike' || name === 'dstrike') && isOn(attributes)) ||
  (name === 'vertAlign' && attributes['val'] !== 'baseline') ||
  (name === 'isLgl' && isOn(attributes)) ||
  /^(?:lvlRestart|lvlPicBulletId|numStyleLink)$/u.test(name)
