/** PostgreSQL's text cannot hold NUL, so it is escaped with this noncharacter. */
const ESCAPE = '\uffff'

export const encodeValue = (value: unknown): unknown =>
  typeof value === 'string' ? value.replaceAll(ESCAPE, `${ESCAPE}1`).replaceAll('\0', `${ESCAPE}0`) : value

export const unescapeText = (text: string): string =>
  text.includes(ESCAPE) ? text.replaceAll(`${ESCAPE}0`, '\0').replaceAll(`${ESCAPE}1`, ESCAPE) : text

/** A copy, because small Buffers share their memory. */
export const decodeBytes = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex.slice(2), 'hex'))
