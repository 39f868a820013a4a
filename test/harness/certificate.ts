/** A self-signed certificate for 127.0.0.1. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { findProgram, hasProgram } from '../system.ts'

export const hasOpenssl = hasProgram('openssl')

/** Writes a certificate and key into the folder, and returns the server settings for them. */
export function certificateIn(folder: string): { GONGNI_TLS_CERT: string; GONGNI_TLS_KEY: string } {
  const [key, cert] = [join(folder, 'key.pem'), join(folder, 'cert.pem')]
  const options =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=127.0.0.1'
  const { status, stderr } = spawnSync(findProgram('openssl'), [
    ...options.split(' '),
    '-addext',
    'subjectAltName=IP:127.0.0.1',
    '-keyout',
    key,
    '-out',
    cert,
  ])
  if (status !== 0) throw new Error(`openssl made no certificate: ${stderr.toString()}`)
  return { GONGNI_TLS_CERT: cert, GONGNI_TLS_KEY: key }
}
