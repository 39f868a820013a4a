import { type ReactNode, useEffect } from 'react'
import { Loading } from '../../../ui/Loading.tsx'
import { arrive } from './move.ts'

export default function HttpsArrival(): ReactNode {
  useEffect(() => void arrive(), [])
  return <Loading className="card-page" />
}
