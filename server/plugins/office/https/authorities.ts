/** The server's certificate authorities: files of their own, because backups and archives copy the database. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { writeAtomically } from '../../../store/backup/disk.ts'

const Authority = z.object({
  /** What it is constrained to. The first was the server's main address. */
  hosts: z.array(z.string()).min(1),
  createdAt: z.number(),
  /** The main address of the authority before it. */
  previousHost: z.string().nullable(),
  cert: z.string(),
  key: z.string(),
})
export type Authority = z.infer<typeof Authority>

/** A damaged file yields nothing. One that cannot be read throws, since a new authority means work on every device. */
function readAuthority(file: string): Authority[] {
  const text = readFileSync(file, 'utf8')
  try {
    const authority = Authority.parse(JSON.parse(text))
    return new X509Certificate(authority.cert).checkPrivateKey(createPrivateKey(authority.key))
      ? [authority]
      : []
  } catch {
    return []
  }
}

export const isValidAt = ({ cert }: Authority, now: number): boolean =>
  now < new X509Certificate(cert).validToDate.getTime()

/**
 * The oldest authority that covers the first host, or a new one for all of them. Earlier ones stay, so that a laptop
 * that returns to the office finds the one that its colleagues have installed.
 */
export async function authorityFor(data: string, hosts: readonly string[], now: number): Promise<Authority> {
  const folder = join(data, 'https')
  const fileOf = (number: number): string => join(folder, `authority-${number}.json`)
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  const numbers = readdirSync(folder)
    .flatMap((name) => /^authority-([1-9]\d*)\.json$/.exec(name)?.[1] ?? [])
    .map(Number)
    .toSorted((a, b) => a - b)
  const stored = numbers.flatMap((number) => readAuthority(fileOf(number)))
  const found = stored.find((one) => one.hosts.includes(hosts[0] ?? '') && isValidAt(one, now))
  if (found !== undefined) return found

  const { createAuthority } = await import('./certificates.ts')
  const authority: Authority = {
    hosts: [...hosts],
    createdAt: now,
    previousHost: stored.at(-1)?.hosts[0] ?? null,
    ...(await createAuthority(hosts, now)),
  }
  await writeAtomically(fileOf((numbers.at(-1) ?? 0) + 1), (part) =>
    writeFileSync(part, JSON.stringify(authority)),
  )
  return authority
}
