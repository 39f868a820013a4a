/** The characters of Word's symbol fonts that plans use, by font and code. */
const FONTS = new Map<string, Readonly<Record<number, string>>>([
  [
    'symbol',
    {
      0x2d: '-',
      0x7e: '～',
      0xa3: '≤',
      0xae: '→',
      0xb0: '°',
      0xb1: '±',
      0xb3: '≥',
      0xb4: '×',
      0xb7: '•',
      0xb8: '÷',
      0xbb: '≈',
      0xbe: '—',
      0xd6: '√',
    },
  ],
  [
    'wingdings',
    {
      0x6c: '●',
      0x6e: '■',
      0x6f: '□',
      0x75: '◆',
      0xa8: '□',
      0xab: '★',
      0xd8: '➢',
      0xe0: '→',
      0xfb: '×',
      0xfc: '✓',
      0xfe: '☑',
    },
  ],
  ['wingdings 2', { 0x4f: '×', 0x50: '✓', 0x52: '☑', 0xa3: '□' }],
])

/** The Unicode character of a `w:sym` element; null if unknown. */
export function symbolOf(font = '', hex = ''): string | null {
  const name = font.toLowerCase()
  const code = Number.parseInt(hex, 16) & 0xff
  const ascii = String.fromCharCode(code)
  return FONTS.get(name)?.[code] ?? (name === 'symbol' && /[\d %()+,./:<=>]/u.test(ascii) ? ascii : null)
}
