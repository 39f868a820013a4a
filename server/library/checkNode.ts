/** As `engines` in package.json. */
const SUPPORTED = 26

/** The library runs in its caller's Node, where a missing method would fail much later. */
export function checkNode(version: string): void {
  if (Number.parseInt(version, 10) < SUPPORTED)
    throw new Error(
      `Gongni needs Node ${SUPPORTED} or newer, and this is Node ${version}: https://nodejs.org`,
    )
}
