/** The `gongni` command can start a newer Node, but the library runs in its caller's. */

/** As `engines` in package.json. */
const SUPPORTED = '24.9'
/** From this version, parts of the library run, so a program that uses only those gets a warning. */
const PARTLY_WORKING = '22'

export function checkNode(version: string): void {
  const isBelow = (other: string): boolean => version.localeCompare(other, 'en', { numeric: true }) < 0
  const message = `Gongni needs Node ${SUPPORTED} or newer, and this is Node ${version}: https://nodejs.org`
  if (isBelow(PARTLY_WORKING)) throw new Error(message)
  if (isBelow(SUPPORTED)) process.emitWarning(message)
}
