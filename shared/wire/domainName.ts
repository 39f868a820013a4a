const LABEL = /^(?!-)[a-z\d-]{1,63}(?<!-)$/
const MAX_LENGTH = 253

/**
 * A host name in ASCII without its final dot, or null if DNS does not allow it. What remains has only letters, digits,
 * hyphens and dots, so it is safe in a file or a shell command.
 */
export function domainName(host: string): string | null {
  const name = host.replace(/\.$/, '')
  return name.length <= MAX_LENGTH && name.split('.').every((label) => LABEL.test(label)) ? name : null
}
