import { EXIF_ORIENTATIONS, swapsSides, UPRIGHT } from '#shared/plan/files/exif.ts'
import { type FileContent, FileError, type FileHash, isImageType } from '#shared/plan/files/file.ts'
import { parseImage } from '#shared/plan/files/imageFormats.ts'
import { type PreparedFile, prepareFile } from '#shared/plan/files/prepareFile.ts'
import { imageAttrs, type ImageAttrs } from '#shared/plan/blocks/image.ts'
import type { Omissions } from '../omissions.ts'
import type { WordElement } from './xml.ts'

const EMU_PER_PIXEL = 9525
const ANGLE_UNITS_PER_DEGREE = 60_000
const MAX_PICTURES = 500

/** `sides` are the displayed width and height before rotation, in pixels. */
type Picture = { relationship: string; orientation: number; sides: number[] }

const isOn = (value: string | undefined): boolean => value === '1' || value === 'true'

/** Upright unless the rotation is a multiple of 90 degrees. */
function orientationOf({ rot = '0', flipH, flipV }: WordElement['attributes']): number {
  const flip = isOn(flipH) !== isOn(flipV)
  const rotation = (Math.round(Number(rot) / ANGLE_UNITS_PER_DEGREE) + (isOn(flipV) ? 540 : 360)) % 360
  return EXIF_ORIENTATIONS.findIndex((one) => one.flip === flip && one.rotation === rotation) + 1 || UPRIGHT
}

function prepareImage(bytes: Uint8Array | undefined, orientation: number): PreparedFile | null {
  try {
    const file = bytes && prepareFile(bytes)
    if (file === undefined || !isImageType(file.type)) return null
    return orientation === UPRIGHT ? file : prepareFile(parseImage(file.type, file.bytes).write(orientation))
  } catch (cause) {
    if (cause instanceof FileError) return null
    throw cause
  }
}

/** Reads a document's embedded pictures (DrawingML and VML). Linked pictures are reported, never fetched. */
export class Pictures {
  readonly files = new Map<FileHash, FileContent>()
  private readonly load: (relationship: string) => Uint8Array | undefined
  private readonly omissions: Omissions
  private readonly prepared = new Map<string, PreparedFile | null>()
  private picture: Picture | null = null
  private alt = ''
  private shapeWidth = 0
  private count = 0

  constructor(load: (relationship: string) => Uint8Array | undefined, omissions: Omissions) {
    this.load = load
    this.omissions = omissions
  }

  open({ name, attributes }: WordElement): void {
    const { picture } = this
    if (name === 'docPr') this.alt = attributes['descr'] ?? ''
    else if (name === 'shape') {
      this.alt = attributes['alt'] ?? ''
      this.shapeWidth = (Number(/(?<!-)width:([\d.]+)pt/u.exec(attributes['style'] ?? '')?.[1]) * 96) / 72
    } else if (name === 'imagedata' && attributes['id'] !== undefined) {
      this.picture = { relationship: attributes['id'], orientation: UPRIGHT, sides: [this.shapeWidth] }
      if (Object.keys(attributes).some((key) => key.startsWith('crop'))) this.omissions.add('cropping')
    } else if (name === 'pic') this.picture = { relationship: '', orientation: UPRIGHT, sides: [] }
    else if (picture === null) {
      // A picture that fills a shape.
      if (name === 'blip') this.omissions.add('image')
    } else if (name === 'blip') picture.relationship = attributes['embed'] ?? ''
    else if (name === 'xfrm') picture.orientation = orientationOf(attributes)
    else if (name === 'ext' && 'cx' in attributes)
      picture.sides = [attributes['cx'], attributes['cy']].map((side) => Number(side) / EMU_PER_PIXEL)
    else if (name === 'srcRect' && Object.values(attributes).some((edge) => Number(edge) > 0))
      this.omissions.add('cropping')
  }

  /** The picture that this tag completes, if any. */
  close(name: string, isVisible = true): ImageAttrs | null {
    if (this.picture === null || (name !== 'pic' && name !== 'imagedata')) return null
    const { relationship, orientation, sides } = this.picture
    this.picture = null
    const file = isVisible && ++this.count <= MAX_PICTURES ? this.prepare(relationship, orientation) : null
    if (file === null) {
      this.omissions.add('image')
      return null
    }
    this.files.set(file.hash, { type: file.type, bytes: file.bytes })
    // Word fills in the source's path, which is no description and may name its user.
    const alt = /^(?:[a-z]:[\\/]|\/|\w+:\/\/)/iu.test(this.alt) ? '' : this.alt
    return { ...imageAttrs(file, null, sides[swapsSides(orientation) ? 1 : 0] || undefined), alt }
  }

  private prepare(relationship: string, orientation: number): PreparedFile | null {
    const key = `${relationship} ${orientation}`
    if (!this.prepared.has(key)) this.prepared.set(key, prepareImage(this.load(relationship), orientation))
    return this.prepared.get(key) ?? null
  }
}
