package drivers_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"io"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// certificates are the PEM files of a private CA, and of a certificate that it has
// signed for both server and client.
type certificates struct{ ca, cert, key string }

func newCertificates(t *testing.T, ip string) certificates {
	dir := t.TempDir()
	write := func(name, kind string, der []byte, err error) string {
		must(t, err)
		path := filepath.Join(dir, name)
		must(t, os.WriteFile(path, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600))
		return path
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(t, err)
	from, to := time.Now().Add(-time.Hour), time.Now().Add(time.Hour)
	ca := &x509.Certificate{
		Subject: pkix.Name{CommonName: "CA"}, NotBefore: from, NotAfter: to,
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	leaf := &x509.Certificate{Subject: pkix.Name{CommonName: "leaf"}, NotBefore: from, NotAfter: to, IPAddresses: []net.IP{net.ParseIP(ip)}}
	var c certificates
	der, err := x509.CreateCertificate(rand.Reader, ca, ca, key.Public(), key)
	c.ca = write("ca.pem", "CERTIFICATE", der, err)
	der, err = x509.CreateCertificate(rand.Reader, leaf, ca, key.Public(), key)
	c.cert = write("cert.pem", "CERTIFICATE", der, err)
	der, err = x509.MarshalPKCS8PrivateKey(key)
	c.key = write("key.pem", "PRIVATE KEY", der, err)
	return c
}

func (c certificates) trust() string { return "&sslrootcert=" + url.QueryEscape(c.ca) }

func (c certificates) identity() string {
	return "&sslcert=" + url.QueryEscape(c.cert) + "&sslkey=" + url.QueryEscape(c.key)
}

// listenTLS puts a TLS port that demands a client certificate in front of a plain server.
func (c certificates) listenTLS(t *testing.T, scheme, server string) string {
	cert, err := tls.LoadX509KeyPair(c.cert, c.key)
	must(t, err)
	ca, err := os.ReadFile(c.ca)
	must(t, err)
	cfg := &tls.Config{Certificates: []tls.Certificate{cert}, ClientCAs: x509.NewCertPool(), ClientAuth: tls.RequireAndVerifyClientCert}
	cfg.ClientCAs.AppendCertsFromPEM(ca)
	if scheme == "etcd" {
		cfg.NextProtos = []string{"h2"}
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	var wg sync.WaitGroup
	t.Cleanup(func() { _ = l.Close(); wg.Wait() })
	forward := func(raw net.Conn) {
		defer raw.Close()
		if scheme == "postgres" { // agree to the SSLRequest
			_, _ = io.ReadFull(raw, make([]byte, 8))
			_, _ = raw.Write([]byte("S"))
		}
		front := tls.Server(raw, cfg)
		if front.Handshake() != nil {
			return
		}
		back, err := net.Dial("tcp", server)
		if err != nil {
			return
		}
		wg.Go(func() { _, _ = io.Copy(back, front); _ = back.Close() })
		_, _ = io.Copy(front, back)
	}
	wg.Go(func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			wg.Go(func() { forward(conn) })
		}
	})
	return l.Addr().String()
}

func refused(t *testing.T, rawURL, because string) {
	t.Helper()
	c, err := lock.Open(t.Context(), rawURL)
	if err == nil {
		_ = c.Close()
	}
	if err == nil || !strings.Contains(err.Error(), because) {
		t.Errorf("Open(%s) = %v, want an error with %q", rawURL, err, because)
	}
}

func TestOpen_privateCA(t *testing.T) {
	t.Parallel()
	certs, misnamed := newCertificates(t, "127.0.0.1"), newCertificates(t, "127.0.0.2")
	for scheme, server := range listenAll(t) {
		t.Run(scheme, func(t *testing.T) {
			t.Parallel()
			base := scheme + "://" + certs.listenTLS(t, scheme, server)
			works(t, base+"?dial=1m"+certs.trust()+certs.identity())
			refused(t, base+"?dial=1m&tls=true"+certs.identity(), "unknown authority")
			refused(t, scheme+"://"+misnamed.listenTLS(t, scheme, server)+"?dial=1m"+misnamed.trust()+misnamed.identity(), "not 127.0.0.1")
			// etcd and ZooKeeper try until the time is up. On a busy machine it may be up before the first try.
			for dial := 300 * time.Millisecond; ; dial *= 4 {
				_, err := lock.Open(t.Context(), base+"?dial="+dial.String())
				if err != nil && strings.Contains(err.Error(), "if the server expects TLS") {
					break
				}
				if dial > 10*time.Second {
					t.Fatalf("Open without TLS = %v, want a hint", err)
				}
			}
		})
	}
}

// Anybody can get a certificate that the system trusts, so without a CA file only the name identifies a server.
// Go reads the system's roots once, so the test continues in a process that trusts its CA.
func TestOpen_verifyCAWithSystemRoots(t *testing.T) {
	const namedURL, misnamedURL = "LOCKSTEP_TEST_NAMED_URL", "LOCKSTEP_TEST_MISNAMED_URL"
	if os.Getenv(namedURL) != "" {
		for _, ca := range []string{"", "&sslrootcert=system"} {
			works(t, os.Getenv(namedURL)+ca)
			refused(t, os.Getenv(misnamedURL)+ca, "wanted to match localhost")
		}
		return
	}
	if runtime.GOOS != "linux" {
		t.Skip("needs SSL_CERT_FILE")
	}
	t.Parallel()
	certs := newCertificates(t, "127.0.0.1")
	_, port, err := net.SplitHostPort(realserver.MySQL(t, "ssl-cert="+certs.cert, "ssl-key="+certs.key).Addr())
	must(t, err)
	at := func(host string) string {
		return "mysql://lockstep:lockstep@" + host + ":" + port + "/lockstep" + patient + "&ssl-mode=VERIFY_CA"
	}
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	cmd.Env = append(cmd.Environ(), "SSL_CERT_FILE="+certs.ca, namedURL+"="+at("127.0.0.1"), misnamedURL+"="+at("localhost"))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
