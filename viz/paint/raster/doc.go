// Package raster turns outlines into coverage: how much of each pixel a polygon fills.
//
//	MoveTo, LineTo, QuadTo ──▶ signed area per pixel ──▶ Row: 0…255
//
// It computes the exact area under each edge in whole numbers of 1/256 pixel, so the result is the
// same on every processor, natively and in WebAssembly. Overlapping outlines of one direction
// count once.
//
// golang.org/x/image/vector does the same job and is not used: it picks floating point or fixed
// point by the size of the picture and has assembly for some processors. Here every picture must be
// the same bytes natively and in WebAssembly, on every machine: the goldens of pixels are hashes.
//
// It knows no colours and no fonts.
package raster
