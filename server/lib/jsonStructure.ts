const SPACE = 0x20
const QUOTE = 0x22
const COLON = 0x3a
const BRACKET = 0x5b
const BACKSLASH = 0x5c
const BRACKET_END = 0x5d
const BRACE = 0x7b
const BRACE_END = 0x7d

/** `bytes` is the size without white space and with every string value empty. `containers` are arrays and objects. */
type Structure = { bytes: number; containers: number; depth: number }

/** What decides the cost of parsing JSON, found without parsing it. */
export function structureOf(json: Uint8Array): Structure {
  let containers = 0
  let [open, depth] = [0, 0]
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
    if (byte === BRACKET || byte === BRACE) {
      containers++
      depth = Math.max(depth, ++open)
    } else if (byte === BRACKET_END || byte === BRACE_END) open--
  }
  return { bytes, containers, depth }
}
