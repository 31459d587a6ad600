// Each type doubles the one before.
// Says: more than 16 MiB
package solution

type P[T any] struct{ a, b T }

func f0[T any](x T) any { return f1(P[T]{x, x}) }
func f1[T any](x T) any { return f2(P[T]{x, x}) }
func f2[T any](x T) any { return f3(P[T]{x, x}) }
func f3[T any](x T) any { return f4(P[T]{x, x}) }
func f4[T any](x T) any { return f5(P[T]{x, x}) }
func f5[T any](x T) any { return f6(P[T]{x, x}) }
func f6[T any](x T) any { return f7(P[T]{x, x}) }
func f7[T any](x T) any { return f8(P[T]{x, x}) }
func f8[T any](x T) any { return f9(P[T]{x, x}) }
func f9[T any](x T) any { return f10(P[T]{x, x}) }
func f10[T any](x T) any { return f11(P[T]{x, x}) }
func f11[T any](x T) any { return f12(P[T]{x, x}) }
func f12[T any](x T) any { return f13(P[T]{x, x}) }
func f13[T any](x T) any { return f14(P[T]{x, x}) }
func f14[T any](x T) any { return f15(P[T]{x, x}) }
func f15[T any](x T) any { return f16(P[T]{x, x}) }
func f16[T any](x T) any { return f17(P[T]{x, x}) }
func f17[T any](x T) any { return f18(P[T]{x, x}) }
func f18[T any](x T) any { return f19(P[T]{x, x}) }
func f19[T any](x T) any { return f20(P[T]{x, x}) }
func f20[T any](x T) any { return f21(P[T]{x, x}) }
func f21[T any](x T) any { return f22(P[T]{x, x}) }
func f22[T any](x T) any { return f23(P[T]{x, x}) }
func f23[T any](x T) any { return f24(P[T]{x, x}) }
func f24[T any](x T) any { return f25(P[T]{x, x}) }
func f25[T any](x T) any { return f26(P[T]{x, x}) }
func f26[T any](x T) any { return f27(P[T]{x, x}) }
func f27[T any](x T) any { return f28(P[T]{x, x}) }
func f28[T any](x T) any { return f29(P[T]{x, x}) }
func f29[T any](x T) any { return f30(P[T]{x, x}) }
func f30[T any](x T) any { return f31(P[T]{x, x}) }
func f31[T any](x T) any { return f32(P[T]{x, x}) }
func f32[T any](x T) any { return f33(P[T]{x, x}) }
func f33[T any](x T) any { return f34(P[T]{x, x}) }
func f34[T any](x T) any { return f35(P[T]{x, x}) }
func f35[T any](x T) any { return f36(P[T]{x, x}) }
func f36[T any](x T) any { return f37(P[T]{x, x}) }
func f37[T any](x T) any { return f38(P[T]{x, x}) }
func f38[T any](x T) any { return f39(P[T]{x, x}) }
func f39[T any](x T) any { return f40(P[T]{x, x}) }
func f40[T any](x T) any { return x }

var _ = f0(byte(0))
