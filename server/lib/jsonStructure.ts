const SPACE = 0x20
const QUOTE = 0x22
const COLON = 0x3a
const BACKSLASH = 0x5c

/** The size of JSON without white space and with every string value empty. This decides what parsing it costs. */
export function structureBytes(json: Uint8Array): number {
  let bytes = 0
  let lastString = 0
  for (let at = 0; at < json.length; at++) {
    const byte = json[at] ?? SPACE
    if (byte === QUOTE) {
      const start = ++at
      while (at < json.length && json[at] !== QUOTE) at += json[at] === BACKSLASH ? 2 : 1
      lastString = at - start
      bytes += 2
    } else if (byte === COLON) bytes += lastString + 1
    else if (byte > SPACE) bytes++
  }
  return bytes
}
